import type { Task } from '../../../../../sim/task'
import { type Bytes, bytesOf } from '../../../../files/bytes'
import type { Process } from '../../../process'
import { readAll } from '../../../streams'
import type { CurlOptions } from './options'

export interface Body {
  readonly bytes: Bytes
  readonly type: string | undefined
}

const boundary = '------------------------d74496d66958873e'

/**
 * Builds the request body from curl's upload, data and form options. Returns an error message if a
 * file cannot be read, and undefined if the request has no body.
 */
export function* readBody(process: Process, options: CurlOptions): Task<Body | string | undefined> {
  const upload = options.value('upload-file')
  if (upload !== undefined) {
    const bytes = yield* contentOf(process, upload)
    return bytes === undefined
      ? `(26) Failed to open/read local data from file/application`
      : { bytes, type: undefined }
  }
  if (options.data.length === 0) return undefined
  if (options.data.some(([name]) => name.startsWith('form')))
    return yield* formBody(process, options)
  const parts: Bytes[] = []
  for (const [name, value] of options.data) {
    const part = yield* dataPart(process, name, value)
    if (part === undefined) {
      return `(26) Failed to open ${value.replace(/^[^@]*@/, '')}`
    }
    parts.push(part)
  }
  const isJson = options.data.some(([name]) => name === 'json')
  return {
    bytes: parts.join(isJson ? '' : '&'),
    type: isJson ? 'application/json' : 'application/x-www-form-urlencoded',
  }
}

function* dataPart(process: Process, name: string, value: string): Task<Bytes | undefined> {
  if (name === 'data-raw') return bytesOf(value)
  if (name === 'data-urlencode') {
    const [, key = '', sign, text = ''] = /^([^=@]*)([=@])?([\s\S]*)$/.exec(value) ?? []
    const content = sign === '@' ? yield* contentOf(process, text) : bytesOf(sign ? text : key)
    if (content === undefined) return undefined
    return (sign && key ? `${key}=` : '') + escaped(content)
  }
  if (!value.startsWith('@')) return bytesOf(value)
  const content = yield* contentOf(process, value.slice(1))
  return name === 'data-binary' || name === 'json' ? content : content?.replace(/[\r\n\0]/g, '')
}

function escaped(bytes: Bytes): string {
  return bytes.replace(/[^\w.~-]/g, (char) => {
    return `%${char.charCodeAt(0).toString(16).toUpperCase().padStart(2, '0')}`
  })
}

function* contentOf(process: Process, path: string): Task<Bytes | undefined> {
  if (path === '-' || path === '.') return yield* readAll(process.input)
  const read = process.files.read(path)
  return read.ok ? read.value : undefined
}

function* formBody(process: Process, options: CurlOptions): Task<Body | string> {
  let bytes = ''
  for (const [, value] of options.data) {
    const [, name = '', text = ''] = /^([^=]*)=([\s\S]*)$/.exec(value) ?? []
    const path = /^[@<]([^;]*)/.exec(text)?.[1]
    const content = path === undefined ? bytesOf(text) : yield* contentOf(process, path)
    if (content === undefined) return '(26) Failed to open/read local data from file/application'
    const file = text.startsWith('@') ? `; filename="${path?.split('/').at(-1)}"` : ''
    const type = file ? '\r\nContent-Type: application/octet-stream' : ''
    bytes += `--${boundary}\r\nContent-Disposition: form-data; name="${name}"${file}${type}\r\n\r\n${content}\r\n`
  }
  return { bytes: `${bytes}--${boundary}--\r\n`, type: `multipart/form-data; boundary=${boundary}` }
}
