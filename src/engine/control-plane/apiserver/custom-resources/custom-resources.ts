// The entry point of the API server's support for CRDs, upstream's apiextensions-apiserver. It is
// loaded lazily, so the rest of the server imports only types from this directory.

import { crdStrategy, formatWarnings } from '../../../api/custom-resources/definition/strategy'
import type { CustomKind } from '../../../api/kinds/custom-kind'
import { DefinitionController } from './controller'
import { withCustomGroups } from './discovery'
import { serveCustomResource } from './handler'
import { customOpenApi } from './openapi'
import { servedVersions } from './served-versions'
import { convertEvents } from './webhook/watch'

export const customResources = {
  definitionRules: { strategy: crdStrategy, warnings: formatWarnings } as Pick<
    CustomKind,
    'strategy' | 'warnings'
  >,
  servedVersions,
  withCustomGroups,
  customOpenApi,
  serveCustomResource,
  convertEvents,
  DefinitionController,
}

export type CustomResources = typeof customResources
