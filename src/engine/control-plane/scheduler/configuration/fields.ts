import type { SupportTable } from '../../../api/machinery/not-simulated'

/**
 * The fields of KubeSchedulerConfiguration and of its plugins' arguments, by their paths. A path
 * includes the fields below it.
 */
export const schedulerFieldSupport: SupportTable = {
  simulated: `
    apiVersion kind leaderElection percentageOfNodesToScore podInitialBackoffSeconds
    podMaxBackoffSeconds clientConnection.burst clientConnection.kubeconfig clientConnection.qps
    profiles.percentageOfNodesToScore profiles.pluginConfig profiles.plugins profiles.schedulerName
    InterPodAffinityArgs.ignorePreferredTermsOfExistingPods NodeAffinityArgs NodeResourcesFitArgs
    PodTopologySpreadArgs
  `,
  redundant: `
    clientConnection.acceptContentTypes clientConnection.contentType delayCacheUntilActive
    parallelism
  `,
  ignored: `
    enableContentionProfiling=false enableProfiling=false extenders DefaultPreemptionArgs
    DynamicResourcesArgs InterPodAffinityArgs.hardPodAffinityWeight=1
    NodeResourcesBalancedAllocationArgs VolumeBindingArgs
  `,
}
