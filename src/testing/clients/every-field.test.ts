import { expect, it } from 'vitest'
import { readProtobuf, writeProtobuf } from '#engine/api/protobuf/envelope'
import { decodeBody } from '#engine/api/schema/decode'
import { definition, definitionNames, structOfKind } from '#engine/api/schema/schema'
import { everyField } from './every-field'

const kinds = definitionNames()
  .flatMap((name) => definition(name)?.['x-kubernetes-group-version-kind'] ?? [])
  .filter(({ group, version, kind }) => structOfKind(group, version, kind) !== undefined)

it('every field of every kind survives a round trip through protobuf and through JSON', () => {
  expect(kinds.length).toBeGreaterThan(130)
  for (const { group, version, kind } of kinds) {
    const object = everyField({ apiVersion: group ? `${group}/${version}` : version, kind })
    const bytes = writeProtobuf(object)
    // Gateway API kinds are custom resources upstream, so they have no protobuf messages and
    // clients use JSON.
    if (group.endsWith('.networking.k8s.io')) expect(bytes).toBeUndefined()
    else expect(readProtobuf(bytes as Uint8Array)).toEqual({ ok: true, object })
    const body = JSON.stringify(object)
    const decoded = decodeBody({ body, group, version, kind, fieldValidation: 'Strict' })
    expect(decoded).toEqual({ ok: true, object, warnings: [] })
  }
})
