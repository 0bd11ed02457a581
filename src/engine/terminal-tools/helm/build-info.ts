import { majorMinor } from '../../api/machinery/releases'

/** The Helm release that Kubarium simulates: Helm's `version.BuildInfo`. */
export const buildInfo = {
  Version: 'v4.2.0',
  GitCommit: '3e5ed4bb52cdc2b6984150f9ae4b97fd441b52f9',
  GitTreeState: 'clean',
  GoVersion: 'go1.26.3',
  KubeClientVersion: `v${majorMinor}`,
}
