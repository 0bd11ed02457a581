// Publishes the CRDs in `/openapi/v2` and `/openapi/v3`: apiextensions-apiserver's `openapi` and
// `openapiv3` controllers.
import {
  definitionName,
  listDefinition,
  type OpenApiVersion,
  objectDefinition,
} from '../../../api/custom-resources/openapi-schema'
import type { CustomResourceDefinition } from '../../../api/generated/apiextensions-v1'
import { hasCondition } from '../../../api/machinery/conditions'
import { type Descriptions, descriptions } from '../../../api/schema/descriptions'
import { type CustomGroupVersion, OpenApiWithCustomKinds } from '../../../api/schema/openapi'
import { schemaOfVersion } from './conversion'
import { apiResourceOf, servableVersions } from './discovery'

/**
 * The documents, keyed weakly by the watch cache's list of CRDs. kubectl requests one for every
 * `apply`, and an operator's CRDs can have megabytes of schemas.
 */
const documentsCache = new WeakMap<
  readonly CustomResourceDefinition[],
  { readonly source: Descriptions; readonly documents: OpenApiWithCustomKinds }
>()

export function customOpenApi(crds: readonly CustomResourceDefinition[]): OpenApiWithCustomKinds {
  const cached = documentsCache.get(crds)
  const source = descriptions()
  if (cached?.source === source) return cached.documents
  const established = crds.filter((crd) => hasCondition(crd, 'Established'))
  const documents = new OpenApiWithCustomKinds(established.flatMap(groupVersionsOf))
  documentsCache.set(crds, { source, documents })
  return documents
}

function groupVersionsOf(crd: CustomResourceDefinition): CustomGroupVersion[] {
  const { group, names } = crd.spec
  const { kind, listKind = '', plural } = names
  return servableVersions(crd).map((served) => {
    const version = served.name
    const nameOf = (kind: string) => definitionName({ group, version, kind })
    const labelOf = (kind: string) => ({
      'x-kubernetes-group-version-kind': [{ group, kind, version }],
    })
    const selectable = served.selectableFields?.map(({ jsonPath }) => ({
      fieldPath: jsonPath.replace(/^\./, ''),
    }))
    const fields = selectable && { 'x-kubernetes-selectable-fields': selectable }
    return {
      path: `apis/${group}/${version}`,
      group,
      version,
      resources: [apiResourceOf(crd, served)],
      custom: { object: nameOf(kind), list: nameOf(listKind) },
      revision: `${crd.metadata.uid}/${crd.metadata.generation}`,
      definitions: (openApi: OpenApiVersion) => ({
        [nameOf(kind)]: {
          ...objectDefinition(schemaOfVersion(served), openApi),
          ...labelOf(kind),
          ...fields,
        },
        [nameOf(listKind)]: {
          ...listDefinition({ group, version, kind, listKind, plural }, openApi),
          ...labelOf(listKind),
          ...fields,
        },
      }),
    }
  })
}
