// Checks a policy's expressions against the schemas of the kinds that it matches, for its status:
// apiserver's `validating.TypeChecker`.

import { compareText } from '../../../std/go-text'
import type {
  ExpressionWarning,
  ValidatingAdmissionPolicySpec,
} from '../../generated/admissionregistration-v1'
import type { CustomResourceDefinition } from '../../generated/apiextensions-v1'
import { findResource } from '../../machinery/discovery'
import type { GroupVersionKind, PropertySchema } from '../../schema/openapi-types'
import { definition, definitionOfKind } from '../../schema/schema'
import { type CelSchema, schemaType } from '../schema-types'
import { type CelType, DYN } from '../types'
import { Compiler } from './environment'

type Crds = readonly CustomResourceDefinition[]

/** The most kinds that a policy is checked against. */
const kindsMax = 10

export function typeCheckPolicy(
  spec: ValidatingAdmissionPolicySpec,
  crds: Crds,
): readonly ExpressionWarning[] {
  const { paramKind, variables, validations = [] } = spec
  const [version = '', group = ''] = paramKind?.apiVersion?.split('/').reverse() ?? []
  const params =
    paramKind && (typeOfKind({ group, version, kind: paramKind.kind ?? '' }, crds) ?? DYN)
  const compilers = [...matchedKinds(spec, crds)]
    .sort(([a], [b]) => compareText(a, b))
    .flatMap(([name, kind]) => {
      const object = typeOfKind(kind, crds)
      return object ? [{ name, compiler: new Compiler({ object, params }, variables) }] : []
    })
  return validations.flatMap((validation, i) =>
    (['expression', 'messageExpression'] as const).flatMap((field) => {
      const source = validation[field]
      const messages = compilers.flatMap(({ name, compiler }) => {
        const program = source && compiler.compile(source, 'variable').program
        return program && typeof program === 'string'
          ? [`${name}: ${program.replace('compilation failed: ', '')}\n`]
          : []
      })
      return messages.length === 0
        ? []
        : [{ fieldRef: `spec.validations[${i}].${field}`, warning: messages.join('\n') }]
    }),
  )
}

/** The kinds that the rules name without a wildcard, by their name in warnings. */
function matchedKinds(
  { matchConstraints }: ValidatingAdmissionPolicySpec,
  crds: Crds,
): Map<string, GroupVersionKind> {
  const kinds = new Map<string, GroupVersionKind>()
  for (const {
    apiGroups = [],
    apiVersions = [],
    resources = [],
  } of matchConstraints?.resourceRules ?? []) {
    for (const group of apiGroups.slice(0, kindsMax)) {
      for (const version of apiVersions.slice(0, kindsMax)) {
        for (const resource of resources.filter((name) => !name.includes('/'))) {
          const crd = crds.find(({ metadata }) => metadata.name === `${resource}.${group}`)
          const kind = findResource(group, version, resource)?.kind ?? crd?.spec.names.kind
          if (kind) kinds.set(`${group}/${version}, Kind=${kind}`, { group, version, kind })
          if (kinds.size === kindsMax) return kinds
        }
      }
    }
  }
  return kinds
}

/** Undefined if the kind has no schema. */
function typeOfKind({ group, version, kind }: GroupVersionKind, crds: Crds): CelType | undefined {
  const name = definitionOfKind(group, version, kind)
  if (name) return schemaType(inlineReferences({ $ref: name }), kind)
  const crd = crds.find(({ spec }) => spec.group === group && spec.names.kind === kind)
  const schema = crd?.spec.versions.find((served) => served.name === version)?.schema
    ?.openAPIV3Schema
  if (!schema) return undefined
  const metadata = inlineReferences({ $ref: 'io.k8s.apimachinery.pkg.apis.meta.v1.ObjectMeta' })
  const text = { type: 'string' }
  return schemaType(
    { ...schema, properties: { ...schema.properties, apiVersion: text, kind: text, metadata } },
    kind,
  )
}

/** Resolves the references in a built-in schema. A type that contains itself ends as an object. */
function inlineReferences(property: PropertySchema, enclosing: readonly string[] = []): CelSchema {
  const name = (property.$ref ?? property.allOf?.[0]?.$ref)?.split('/').at(-1)
  if (name && enclosing.includes(name)) return { type: 'object' }
  const schema = name ? (definition(name) ?? {}) : property
  const inline = (child: PropertySchema): CelSchema =>
    inlineReferences(child, name ? [...enclosing, name] : enclosing)
  const { type, format, items, additionalProperties } = schema
  const properties = Object.entries((name && definition(name)?.properties) || {})
  // A quantity is a string or a number, which upstream can't type. Its fields count as undefined.
  if (name?.endsWith('.Quantity')) return {}
  if (format === 'int-or-string') return { 'x-kubernetes-int-or-string': true }
  return {
    ...(type && { type }),
    ...(format && { format }),
    ...(items && { items: inline(items) }),
    ...(additionalProperties && { additionalProperties: inline(additionalProperties) }),
    properties: Object.fromEntries(properties.map(([key, child]) => [key, inline(child)])),
  }
}
