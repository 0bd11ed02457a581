import type { Task } from '../../../../../sim/task'
import { type Bytes, bytesOf } from '../../../../../std/bytes'
import type { Process } from '../../../process'
import { readAll, readPath } from '../../../streams'
import type { CurlOptions } from './options'

export interface CurlBody {
  readonly bytes: Bytes
  readonly type: string | undefined
}

const boundary = '------------------------d74496d66958873e'

/**
 * Builds the request body from curl's upload, data and form options. Returns an error message if a
 * file cannot be read, and undefined if the request has no body.
 */
export function* readBody(
  process: Process,
  options: CurlOptions,
): Task<CurlBody | string | undefined> {
  const upload = options.value('upload-file')
  if (upload !== undefined) {
    const bytes = yield* readContent(process, upload)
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
    const [, key = '', separator, text = ''] = /^([^=@]*)([=@])?([\s\S]*)$/.exec(value) ?? []
    const content =
      separator === '@' ? yield* readContent(process, text) : bytesOf(separator ? text : key)
    if (content === undefined) return undefined
    return (separator && key ? `${key}=` : '') + percentEncode(content)
  }
  if (!value.startsWith('@')) return bytesOf(value)
  const content = yield* readContent(process, value.slice(1))
  return name === 'data-binary' || name === 'json' ? content : content?.replace(/[\r\n\0]/g, '')
}

function percentEncode(bytes: Bytes): string {
  return bytes.replace(/[^\w.~-]/g, (char) => {
    return `%${char.charCodeAt(0).toString(16).toUpperCase().padStart(2, '0')}`
  })
}

function* readContent(process: Process, path: string): Task<Bytes | undefined> {
  if (path === '-' || path === '.') return yield* readAll(process.input)
  const content = yield* readPath(process.files, path)
  return content.ok ? content.value : undefined
}

function* formBody(process: Process, options: CurlOptions): Task<CurlBody | string> {
  let bytes = ''
  for (const [, value] of options.data) {
    const [, name = '', text = ''] = /^([^=]*)=([\s\S]*)$/.exec(value) ?? []
    const path = /^[@<]([^;]*)/.exec(text)?.[1]
    const content = path === undefined ? bytesOf(text) : yield* readContent(process, path)
    if (content === undefined) return '(26) Failed to open/read local data from file/application'
    const file = text.startsWith('@') ? `; filename="${path?.split('/').at(-1)}"` : ''
    const type = file ? '\r\nContent-Type: application/octet-stream' : ''
    bytes += `--${boundary}\r\nContent-Disposition: form-data; name="${name}"${file}${type}\r\n\r\n${content}\r\n`
  }
  return { bytes: `${bytes}--${boundary}--\r\n`, type: `multipart/form-data; boundary=${boundary}` }
}
