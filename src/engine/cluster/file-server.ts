// The site's NFS server, which every node reaches at `siteFileServer`. Like the site's name server,
// it is not a simulated machine, and never fails.
import { fileServer } from '../lab/spec/storage-driver'
import { newDirectory } from '../userland/files/node'
import { FileTree } from '../userland/files/tree'
import type { PortService } from '../userland/net/network'
import { nfsService } from '../userland/net/nfs'

const capacityBytes = 100 * 2 ** 30

export function createFileServer(): PortService {
  const mode = 0o777
  const volumes = fileServer.directories.map(
    (path) => [path.slice('/exports/'.length), newDirectory({ mode })] as const,
  )
  const tree = new FileTree(newDirectory({ mode }, volumes), capacityBytes)
  const directory = { path: '', mount: { at: '', tree }, segments: [], node: tree.root }
  return nfsService({ directory, paths: ['/exports'], isServing: () => true })
}
