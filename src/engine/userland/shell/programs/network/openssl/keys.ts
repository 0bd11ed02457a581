// `openssl genrsa`, `genpkey`, `rsa` and `pkey`.

import { isKeyBits } from '../../../../../api/pki/primes'
import { generateKey, type PrivateKey, parsePrivateKey } from '../../../../../api/pki/private-key'
import type { Task } from '../../../../../sim/task'
import { refusedGap } from '../../../../../std/gap'
import { fromPem, pem } from '../../../../../std/pem'
import { formatModulus } from './text'
import type { OpensslCommand, OpensslTool } from './tool'

/**
 * Generates a key as `-newkey` describes it: `rsa`, `rsa:4096` or `4096`. Returns undefined after
 * printing an error for any other kind of key.
 */
export function* newKey(tool: OpensslTool, description: string): Task<PrivateKey | undefined> {
  const option = tool.flags.values('pkeyopt').find((text) => text.startsWith('rsa_keygen_bits:'))
  const size = description.replace(/^rsa:?/i, '') || option?.split(':')[1] || '2048'
  const bits = Number(size)
  if (isKeyBits(bits)) return generateKey((bound) => tool.process.computer.random(bound), bits)
  const notice = `${tool.name}: Kubarium generates only RSA keys of 2048, 3072 or 4096 bits`
  yield* tool.fail(refusedGap('operand', `openssl ${tool.name} ${size}`, notice))
  return undefined
}

/** Reads the private key in a file. Returns undefined after printing an error. */
export function* readKey(
  tool: OpensslTool,
  path: string | undefined,
): Task<PrivateKey | undefined> {
  const text = yield* tool.read(path, 'private key')
  const key = parsePrivateKey(text ?? '')
  if (!key && text !== undefined)
    yield* tool.fail(`Could not read private key from ${path ?? '<stdin>'}`)
  return key
}

export const genrsa: OpensslCommand = function* (tool) {
  const { flags } = tool
  const key = yield* newKey(tool, flags.value('algorithm') ?? flags.operands[0] ?? 'rsa')
  if (!key) return 1
  return yield* tool.write(
    flags.has('traditional') ? key.pem : key.pkcs8Pem,
    flags.value('out'),
    0o600,
  )
}

export const rsa: OpensslCommand = function* (tool) {
  const { flags, process } = tool
  const path = flags.value('in')
  const key = flags.has('pubin') ? undefined : yield* readKey(tool, path)
  const publicKey = flags.has('pubin')
    ? fromPem((yield* tool.read(path, 'public key')) ?? '', 'PUBLIC KEY')
    : key?.publicKey
  if (publicKey === undefined) {
    return flags.has('pubin')
      ? yield* tool.fail(`Could not read public key from ${path ?? '<stdin>'}`)
      : 1
  }
  if (flags.has('check'))
    yield* process.print(tool.name === 'rsa' ? 'RSA key ok\n' : 'Key is valid\n')
  if (flags.has('modulus')) yield* process.print(formatModulus(publicKey))
  if (flags.has('noout')) return 0
  if (tool.name === 'rsa') yield* process.errors.write('writing RSA key\n')
  const privateText = flags.has('traditional') ? key?.pem : key?.pkcs8Pem
  const text = (flags.has('pubout') ? undefined : privateText) ?? pem('PUBLIC KEY', publicKey)
  return yield* tool.write(tool.encode(text))
}
