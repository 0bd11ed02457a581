import { majorMinor, minorVersion } from '../../../api/machinery/releases'
import { HelmError } from './error'

/** What `.Capabilities` reports about a cluster. */
export interface Capabilities {
  readonly kubeVersion: { readonly version: string; readonly major: string; readonly minor: string }
  readonly apiVersions: readonly string[]
}

/** The versions in client-go's scheme, including those that no cluster serves any more. */
const compiledVersions = {
  'admissionregistration.k8s.io': 'v1 v1alpha1 v1beta1',
  'internal.apiserver.k8s.io': 'v1alpha1',
  apps: 'v1 v1beta1 v1beta2',
  'authentication.k8s.io': 'v1 v1alpha1 v1beta1',
  'authorization.k8s.io': 'v1 v1beta1',
  autoscaling: 'v1 v2',
  batch: 'v1 v1beta1',
  'certificates.k8s.io': 'v1 v1beta1 v1alpha1',
  'coordination.k8s.io': 'v1alpha2 v1beta1 v1',
  'discovery.k8s.io': 'v1 v1beta1',
  'events.k8s.io': 'v1 v1beta1',
  extensions: 'v1beta1',
  'flowcontrol.apiserver.k8s.io': 'v1 v1beta1 v1beta2 v1beta3',
  'networking.k8s.io': 'v1 v1beta1',
  'node.k8s.io': 'v1 v1alpha1 v1beta1',
  policy: 'v1 v1beta1',
  'rbac.authorization.k8s.io': 'v1 v1beta1 v1alpha1',
  'resource.k8s.io': 'v1 v1beta2 v1beta1 v1alpha3',
  'scheduling.k8s.io': 'v1alpha2 v1beta1 v1',
  'storage.k8s.io': 'v1beta1 v1 v1alpha1',
  'storagemigration.k8s.io': 'v1beta1',
  'apiextensions.k8s.io': 'v1beta1 v1',
}

/** The capabilities without a cluster. Unlike a cluster's, they list no kinds. */
export const defaultCapabilities: Capabilities = {
  kubeVersion: { version: `v${majorMinor}.0`, major: '1', minor: minorVersion },
  apiVersions: [
    'v1',
    ...Object.entries(compiledVersions).flatMap(([group, versions]) =>
      versions.split(' ').map((version) => `${group}/${version}`),
    ),
  ],
}

/** Applies `--kube-version`, which may be empty, and `--api-versions` to the defaults. */
export function assumedCapabilities(text: string, more: readonly string[] = []): Capabilities {
  const version = text ? text.replace(/^v?/, 'v') : defaultCapabilities.kubeVersion.version
  const [, major, minor] = /^v(\d+)\.(\d+)/.exec(version) ?? []
  if (!major || !minor) {
    throw new HelmError(`invalid kube version '${text}': could not parse "${text}" as version`)
  }
  const apiVersions = [...defaultCapabilities.apiVersions, ...more]
  return { kubeVersion: { version, major, minor }, apiVersions }
}
