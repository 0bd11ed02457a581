// `kubarium class`: serves the page to a classroom network, with the relay beside it.

import type { AddressInfo } from 'node:net'
import os from 'node:os'
import { JOIN_PATH } from '#teaching/live-class/messages'
import { classMetaName, teacherFragmentPrefix } from '#teaching/live-class/teacher-link'
import { createPageServer, listenOnHost, networkUrls } from '../classroom'
import { parseArguments, parsePortFlag } from '../command-line'
import { mirrorFlag, parseDownloadPolicy } from '../download/flags'
import { cwd } from '../invocation'
import { packWorkshops, workshopFlag } from '../served-workshops'
import { ClassAdmission, type RelayUrls } from './admission'
import { loadCredentials, parseClassName } from './credentials'
import { acceptSockets } from './sockets'

export async function serveClass(args: readonly string[], dist: string): Promise<void> {
  const { values: options, positionals } = parseArguments(args, {
    host: { type: 'string', default: '0.0.0.0' },
    port: { type: 'string', default: '4173' },
    new: { type: 'boolean', default: false },
    ...mirrorFlag,
    ...workshopFlag,
  })
  const name = parseClassName(positionals)
  const { mirrors } = parseDownloadPolicy(options)
  const { archives, meta, printLinks } = await packWorkshops(options, cwd)
  const server = createPageServer(dist, mirrors, {
    archives,
    meta: { ...meta, [classMetaName]: 'on' },
  })
  server.prependListener('request', (request) => {
    // The students' address has no extension, because they may have to type it.
    if (request.url?.split('?')[0] === `/${JOIN_PATH}`) request.url = `/${JOIN_PATH}.html`
  })
  // Listen first, so that a mistaken second start with --new doesn't replace the running class.
  const boundUrl = await listenOnHost(
    server,
    String(options.host),
    parsePortFlag(`${options.port}`),
  )
  const credentials = loadCredentials(name, options.new === true)
  const bound = server.address() as AddressInfo
  const isOnAll = bound.address === '0.0.0.0' || bound.address === '::'
  // The computer may join another network during the class.
  const getUrls = (): RelayUrls => ({
    localUrl: isOnAll ? `http://127.0.0.1:${bound.port}` : boundUrl,
    networkUrls: networkUrls(bound, os.networkInterfaces()),
  })
  acceptSockets(server, new ClassAdmission(credentials, getUrls))

  const urls = getUrls()
  const [first = urls.localUrl, ...others] = urls.networkUrls
  const joinUrl = (url: string) => `${url}/${JOIN_PATH}#${credentials.code}`
  console.log(`Teacher: ${urls.localUrl}/${teacherFragmentPrefix}${credentials.secret}`)
  console.log(`Students: ${joinUrl(first)}`)
  for (const other of others) console.log(`  or ${joinUrl(other)}`)
  printLinks(first)
  if (archives.size > 0)
    console.log(
      '  That link is outside the class. Students who join are offered it in their playground.',
    )
  if (urls.networkUrls.length === 0) {
    console.log(
      'Other computers need a proxy to reach it. Or join a network, and leave out --host.',
    )
  }
  console.log("Keep the teacher's link to yourself. Both links survive a restart without --new.")
  for (const { target } of mirrors) console.log(`Your network can also read the mirror ${target}.`)
}
