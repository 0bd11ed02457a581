// `file`, with a small built-in subset of libmagic's signatures.
import type { Task } from '../../../../sim/task'
import { errorText } from '../../../files/errno'
import { type FileNode, programIn } from '../../../files/node'
import { type OptionRules, parseOptions, reportUsageError } from '../../options'
import type { Process } from '../../process'

const rules: OptionRules = {
  short: 'bLi',
  long: { brief: 'b', dereference: 'L', mime: 'i', 'mime-type': 'i' },
  ignored: 'i',
  usage: '[-bL] FILE...',
}

export function* file(process: Process): Task<number> {
  const options = yield* parseOptions(process, rules)
  if (typeof options === 'number') return options
  const { operands } = options
  if (operands.length === 0) return yield* reportUsageError(process, rules, 'missing operand')
  const width = Math.max(...operands.map(({ length }) => length)) + 1
  for (const path of operands) {
    const found = process.files.stat(path, options.has('L'))
    const description = found.ok
      ? describeFile(found.value)
      : `cannot open \`${path}' (${errorText(found.error)})`
    yield* process.print(
      `${options.has('b') ? '' : `${`${path}:`.padEnd(width)} `}${description}\n`,
    )
  }
  return 0
}

const signatures: readonly (readonly [start: RegExp | string, description: string])[] = [
  [/^#!\s*\S*\/(ba)sh/, 'Bourne-Again shell script, ASCII text executable'],
  [/^#!\s*\S*\/(env )?(a|da)?sh/, 'POSIX shell script, ASCII text executable'],
  [/^#!\s*\S*python/, 'Python script, ASCII text executable'],
  ['\x1f\x8b', 'gzip compressed data, from Unix'],
  ['PK\x03\x04', 'Zip archive data, at least v2.0 to extract'],
  ['\x89PNG', 'PNG image data'],
  [/^-----BEGIN CERTIFICATE/, 'PEM certificate'],
  [/^-----BEGIN (RSA |EC )?PRIVATE KEY/, 'PEM private key'],
  [/^\s*<(!doctype )?html/i, 'HTML document, ASCII text'],
  [/^[\s\S]{257}ustar {2}/, 'POSIX tar archive (GNU)'],
  [/^[\s\S]{257}ustar/, 'POSIX tar archive'],
]

function describeFile(node: FileNode): string {
  if (node.type === 'folder') return (node.mode & 0o1000) === 0 ? 'directory' : 'sticky, directory'
  if (node.type === 'link') return `symbolic link to ${node.target}`
  if (node.type === 'file' && node.blockNumbers)
    return `block special (${node.blockNumbers.join('/')})`
  if (node.type === 'device' && node.device.isSocket) return 'socket'
  if (node.type === 'device')
    return `character special (${(node.device.numbers ?? [0, 0]).join('/')})`
  const { content } = node
  if (content === '') return 'empty'
  if (programIn(content) !== undefined) {
    return 'ELF 64-bit LSB pie executable, x86-64, version 1 (SYSV), dynamically linked, stripped'
  }
  const signature = signatures.find(([start]) =>
    typeof start === 'string' ? content.startsWith(start) : start.test(content),
  )
  if (signature) return signature[1]
  const start = content.slice(0, 4_096)
  if ([...start].some(isBinary)) return 'data'
  if (/^\s*[{[]/.test(start) && /[}\]]\s*$/.test(content)) return 'JSON text data'
  const text = /[\x80-\xff]/.test(start) ? 'Unicode text, UTF-8 text' : 'ASCII text'
  if (start.includes('\r\n')) return `${text}, with CRLF line terminators`
  return content.includes('\n') ? text : `${text}, with no line terminators`
}

/** Whether a byte marks a file as binary: a control character other than BEL through CR, or ESC. */
function isBinary(byte: string): boolean {
  const code = byte.charCodeAt(0)
  return code < 32 && (code < 7 || code > 13) && code !== 27
}
