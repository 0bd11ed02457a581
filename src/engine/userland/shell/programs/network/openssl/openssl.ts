import { type OptionSupport, unsimulatedOptions } from '../../../../../api/machinery/not-simulated'
import type { Task } from '../../../../../sim/task'
import { reportGap, reportUnsimulated, unknownGap } from '../../../options'
import type { Process } from '../../../process'
import { OpensslFlags } from './flags'
import { genrsa, rsa } from './keys'
import { req } from './req'
import { type OpensslCommand, OpensslTool } from './tool'
import { dgst, encode, passwd, rand } from './utilities'
import { sClient, verify } from './verify'
import { x509 } from './x509'

/** The flags of all commands. Keys are never encrypted, and signatures always use SHA-256. */
export const opensslSupport: OptionSupport = {
  simulated: `1 A CA CAfile CAkey addext algorithm apr1 base64 check checkend config connect
    copy_extensions d dates days enddate ext extensions extfile fingerprint hex in issuer key keyout
    md5 modulus new newkey noout out outform pkeyopt pubin pubkey pubout purpose r req reqexts salt
    serial servername set_serial sha1 sha256 sha512 signkey startdate subj subject text traditional
    verify x509`,
  redundant: 'CAcreateserial a batch e nodes noenc utf8',
}

const version = 'OpenSSL 3.5.4 30 Sep 2025 (Library: OpenSSL 3.5.4 30 Sep 2025)\n'

/**
 * The `openssl` program, limited to the key, request and certificate commands and the few utilities
 * that cluster administrators use.
 */
export function* openssl(process: Process): Task<number> {
  const [name = '', ...args] = process.args.slice(1)
  const command = Object.hasOwn(commands, name) ? commands[name] : undefined
  if (command) {
    const flags = new OpensslFlags(args)
    const ignored = unsimulatedOptions(flags.names, opensslSupport).map((flag) => `-${flag}`)
    yield* reportUnsimulated(process, ignored)
    return yield* command(new OpensslTool(process, name, flags))
  }
  if (name === '' || name === 'help') {
    yield* process.errors.write(`help:\n\nStandard commands\n${Object.keys(commands).join('  ')}\n`)
    return 0
  }
  yield* process.errors.write(`Invalid command '${name}'; type "help" for a list.\n`)
  yield* reportGap(process, unknownGap('program', `openssl ${name}`))
  return 1
}

const commands: { readonly [name: string]: OpensslCommand } = {
  base64: encode,
  dgst,
  enc: encode,
  genpkey: genrsa,
  genrsa,
  md5: dgst,
  passwd,
  pkey: rsa,
  rand,
  req,
  rsa,
  s_client: sClient,
  sha1: dgst,
  sha256: dgst,
  sha512: dgst,
  verify,
  *version(tool) {
    return yield* tool.write(version)
  },
  x509,
}
