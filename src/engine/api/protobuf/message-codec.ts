// Table-driven message codecs, in place of the `Marshal` and `Unmarshal` methods that Kubernetes
// generates.
import { setOwn } from '../../std/json'
import { bool, type Codec, int32, int64, string } from './codec'
import { type FieldDescriptor, fieldDescriptorsOf } from './messages'
import { ProtobufError } from './protobuf-error'
import { BYTES, END_GROUP, WireReader } from './reader'
import { bytes, double, schemaOr, specialTypes } from './special-types'
import { WireWriter } from './writer'

type Plain = { [key: string]: unknown }

interface Field {
  read(reader: WireReader, into: Plain, wireType: number): void
  write(writer: WireWriter, from: Readonly<Plain>): void
}

const scalars: { readonly [type: string]: Codec } = { string, int32, int64, bool, bytes, double }

/**
 * The `JSONSchemaPropsOr…` union types of a CustomResourceDefinition, each mapped to what it can
 * hold instead of a single schema.
 */
const schemaUnions: { readonly [message: string]: 'bool' | 'schemas' | 'texts' } = {
  JSONSchemaPropsOrBool: 'bool',
  JSONSchemaPropsOrArray: 'schemas',
  JSONSchemaPropsOrStringArray: 'texts',
}

const codecCache = new Map<string, Codec>([...Object.entries(scalars), ...specialTypes])

/**
 * The codec of a type. A message's fields are compiled lazily, when the message is first read or
 * written.
 */
export function codecOf(type: string): Codec {
  let codec = codecCache.get(type)
  if (codec === undefined) {
    const dot = type.lastIndexOf('.')
    const other = schemaUnions[type.slice(dot + 1)]
    codec = other
      ? schemaOr(codecOf(`${type.slice(0, dot)}.JSONSchemaProps`), other)
      : new MessageCodec(type)
    codecCache.set(type, codec)
  }
  return codec
}

/** Decodes a top-level message, which has no length prefix. */
export function readMessage(message: string, bytes: Uint8Array): Plain {
  const into: Plain = {}
  const codec = codecOf(message) as MessageCodec
  codec.readFields(new WireReader(bytes), into)
  return into
}

export function writeMessage(message: string, from: Readonly<Plain>): Uint8Array {
  const writer = new WireWriter()
  const codec = codecOf(message) as MessageCodec
  codec.writeFields(writer, from)
  return writer.finish()
}

class MessageCodec implements Codec {
  readonly wireType = BYTES
  readonly zero: Plain = Object.freeze({})
  readonly #name: string
  /** The message's fields, indexed by field number. Undefined until first used. */
  #fields: readonly (Field | undefined)[] | undefined
  /**
   * The encoding of this message with no fields set. Computed once, because most nested messages of
   * a large object are absent.
   */
  #emptyEncoding: Uint8Array | undefined

  constructor(name: string) {
    this.#name = name
  }

  read(reader: WireReader, previous?: unknown): Plain {
    const into = (previous as Plain | undefined) ?? {}
    const outer = reader.enter()
    this.readFields(reader, into)
    reader.leave(outer)
    return into
  }

  readFields(reader: WireReader, into: Plain): void {
    this.#fields ??= this.#compile()
    while (reader.position < reader.end) {
      const key = reader.varint()
      const number = Math.floor(key / 8) | 0
      const wireType = key & 7
      if (wireType === END_GROUP) throw this.#error('wiretype end group for non-group')
      if (number <= 0) throw this.#error(`illegal tag ${number} (wire type ${key})`)
      const field = this.#fields[number]
      if (field === undefined) reader.skipField(wireType)
      else field.read(reader, into, wireType)
    }
  }

  #error(detail: string): ProtobufError {
    return new ProtobufError(
      `proto: ${this.#name.slice(this.#name.lastIndexOf('.') + 1)}: ${detail}`,
    )
  }

  write(writer: WireWriter, value: unknown): void {
    const end = writer.size
    if (value === this.zero) {
      this.#emptyEncoding ??= this.#encodeEmpty()
      writer.raw(this.#emptyEncoding)
    } else this.writeFields(writer, (value ?? this.zero) as Plain)
    writer.varint(writer.size - end)
  }

  writeFields(writer: WireWriter, from: Readonly<Plain>): void {
    this.#fields ??= this.#compile()
    for (let i = this.#fields.length - 1; i > 0; i--) this.#fields[i]?.write(writer, from)
  }

  #encodeEmpty(): Uint8Array {
    const writer = new WireWriter()
    this.writeFields(writer, this.zero)
    return writer.finish()
  }

  #compile(): readonly (Field | undefined)[] {
    const fields: (Field | undefined)[] = []
    for (const line of fieldDescriptorsOf(this.#name)) fields[line.number] = compileField(line)
    return Array.from(fields)
  }
}

function compileField(line: FieldDescriptor): Field {
  const { type, number } = line
  if (line.name === '...') return embeddedField(line)
  if (type.startsWith('[]')) return listField(line, codecOf(type.slice(2)))
  if (type.startsWith('map<')) return mapField(line, codecOf(type.slice(4, -1)))
  const codec = codecOf(type)
  const { wireType } = codec
  const { name, isPointer } = line
  const dropsZero = !isPointer && !line.keepsZero && Object.hasOwn(scalars, type)
  const tag = (number << 3) | wireType
  return {
    read(reader, into, actualType) {
      checkWireType(name, wireType, actualType)
      const value = codec.read(reader, into[name])
      if (value === undefined || (dropsZero && (value === codec.zero || value === ''))) {
        if (into[name] !== undefined) delete into[name]
      } else into[name] = value
    },
    write(writer, from) {
      let value = from[name]
      if (value === undefined || value === null) {
        if (isPointer) return
        value = codec.zero
        if (value === undefined && type === 'bytes') return
      }
      codec.write(writer, value)
      writer.varint(tag)
    },
  }
}

function checkWireType(name: string, expectedType: number, actualType: number): void {
  if (actualType === expectedType) return
  const field = name.charAt(0).toUpperCase() + name.slice(1)
  throw new ProtobufError(`proto: wrong wireType = ${actualType} for field ${field}`)
}

/**
 * Builds the reader and writer of an embedded Go struct, which is a nested message in protobuf but
 * has its fields inlined in JSON.
 */
function embeddedField({ number, type }: FieldDescriptor): Field {
  const codec = codecOf(type) as MessageCodec
  const tag = (number << 3) | BYTES
  return {
    read(reader, into, actualType) {
      checkWireType(type.slice(type.lastIndexOf('.') + 1), BYTES, actualType)
      codec.read(reader, into)
    },
    write(writer, from) {
      codec.write(writer, from)
      writer.varint(tag)
    },
  }
}

function listField({ name, number }: FieldDescriptor, codec: Codec): Field {
  const { wireType } = codec
  const tag = (number << 3) | wireType
  return {
    read(reader, into, actualType) {
      const list = (into[name] as unknown[] | undefined) ?? []
      into[name] = list
      if (actualType === BYTES && wireType !== BYTES) {
        const outer = reader.enter()
        while (reader.position < reader.end) list.push(codec.read(reader))
        reader.leave(outer)
        return
      }
      checkWireType(name, wireType, actualType)
      list.push(codec.read(reader) ?? null)
    },
    write(writer, from) {
      const list = from[name] as readonly unknown[] | undefined | null
      if (!Array.isArray(list)) return
      for (let i = list.length - 1; i >= 0; i--) {
        codec.write(writer, list[i] ?? codec.zero)
        writer.varint(tag)
      }
    },
  }
}

const KEY = (1 << 3) | BYTES

function mapField({ name, number }: FieldDescriptor, codec: Codec): Field {
  const tag = (number << 3) | BYTES
  const valueTag = (2 << 3) | codec.wireType
  return {
    read(reader, into, actualType) {
      checkWireType(name, BYTES, actualType)
      const map = (into[name] as Plain | undefined) ?? {}
      into[name] = map
      const outer = reader.enter()
      let key = ''
      let value = codec.zero ?? (codec === bytes ? '' : null)
      while (reader.position < reader.end) {
        const part = reader.varint()
        if (part === KEY) key = reader.text()
        else if (part === valueTag) value = codec.read(reader) ?? value
        else reader.skipField(part & 7)
      }
      reader.leave(outer)
      setOwn(map, key, value)
    },
    write(writer, from) {
      const map = from[name] as Plain | undefined | null
      if (typeof map !== 'object' || map === null) return
      const keys = Object.keys(map).sort()
      for (let i = keys.length - 1; i >= 0; i--) {
        const key = keys[i]!
        const end = writer.size
        codec.write(writer, map[key] ?? codec.zero)
        writer.varint(valueTag)
        writer.text(key)
        writer.varint(KEY)
        writer.varint(writer.size - end)
        writer.varint(tag)
      }
    },
  }
}
