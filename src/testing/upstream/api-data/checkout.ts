// Builds the schema and the protobuf table from a checkout of Kubernetes.
import fs from 'node:fs'
import path from 'node:path'
import { type GoField, readGoPackage } from './go-package'
import { buildDefinitions } from './schema'

const apiPackage =
  /^k8s\.io\/(api\/|apimachinery\/(?!.*testapi)|(apiextensions-apiserver|kube-aggregator)\/pkg|metrics\/.*\/metrics\/v1beta1)/

export function readCheckout(directory: string) {
  const staging = path.join(directory, 'staging/src')
  const versionFile = path.join(staging, 'k8s.io/component-base/version/base.go')
  const versionSource = fs.existsSync(versionFile) ? fs.readFileSync(versionFile, 'utf8') : ''
  const version = /DefaultKubeBinaryVersion = "(.*)"/.exec(versionSource)?.[1]
  if (!version)
    throw new Error(`--source needs a Kubernetes checkout: no version in ${versionFile}`)
  const packages = fs
    .readdirSync(staging, { recursive: true, encoding: 'utf8' })
    .filter((file) => path.basename(file) === 'generated.proto')
    .map((file) => path.dirname(file).replaceAll(path.sep, '/'))
    .filter((importPath) => apiPackage.test(importPath))
  const types = new Map(packages.flatMap((importPath) => readGoPackage(staging, importPath)))
  const messages = packages.flatMap((importPath) => {
    const proto = fs.readFileSync(path.join(staging, importPath, 'generated.proto'), 'utf8')
    return [...proto.matchAll(/^message (\w+) \{([\s\S]*?)^\}/gm)].map(([, name, body = '']) => {
      const type = `${importPath}.${name}`
      return [shortName(type), formatMessage(body, types.get(type)?.fields ?? [])] as const
    })
  })
  return {
    version,
    definitions: Object.fromEntries(buildDefinitions(types)),
    messages: Object.fromEntries(messages),
  }
}

/** Shortens a qualified Go or protobuf name, such as to `core.v1.Pod`. */
const shortName = (name: string) => name.split(/[./]/).slice(-3).join('.')

/** Writes a message in the notation that `fieldDescriptorsOf` parses. */
function formatMessage(body: string, goFields: readonly GoField[]): string {
  return [...body.matchAll(/^ +(optional|repeated|map<\w+,) ([\w.]+)>? (\w+) = (\d+)/gm)]
    .sort((a, b) => Number(a[4]) - Number(b[4]))
    .map(([, label, element = '', protoName = '', number]) => {
      const field = goFields.find(({ tags }) => tags.protobuf?.split(',')[1] === number)
      const { jsonName = '-' } = field ?? {}
      const name =
        jsonName === '-' ? protoName.replace(/^./, (c) => c.toLowerCase()) : jsonName || '...'
      const type = shortName(element)
      if (label === 'repeated') return `${name}=${number}:[]${type}`
      if (label !== 'optional') return `${name}=${number}:map<${type}>`
      return `${name}=${number}${type === 'string' ? '' : `:${type}`}${zeroMark(type, field)}`
    })
    .join(' ')
}

function zeroMark(protoType: string, field: GoField | undefined): string {
  if (field?.jsonName === undefined) return ''
  if (field.type.startsWith('*')) return '*'
  const isScalar = /^[a-z\d]+$/.test(protoType)
  return isScalar && !field.omitsEmpty ? '!' : ''
}
