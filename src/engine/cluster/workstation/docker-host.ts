// Gives `docker` the builder, images and nodes, and records its changes for a run without history.

import { initialVersion } from '../../api/machinery/releases'
import { clusterNameOf } from '../../lab/spec/installers'
import { digestOf } from '../../node/runtime/images/image-name'
import type { UserImages } from '../../node/runtime/images/user-images'
import type { Machine } from '../../sim/machine'
import type { ProcessEnv } from '../../sim/process'
import type { DockerHost, NodeContainer } from '../../terminal-tools/workstation/docker/host'
import type { InstallerState } from '../../terminal-tools/workstation/installer/host'
import { buildOwnImage } from '../build-image'
import { ImagePlaces } from '../image-places'
import type { LabHost } from '../lab-program/lab-program'

export function dockerHost(
  env: ProcessEnv,
  lab: LabHost,
  { images, state }: { readonly images: UserImages; readonly state: InstallerState },
): DockerHost {
  const { sim, spec, actions } = lab
  const places = new ImagePlaces(sim, images)
  const roles = spec.hosted ? ['worker'] : ['master', 'worker']
  return {
    installer: spec.installer,
    clusterName: clusterNameOf(spec),
    registries: images,
    nodes: () => roles.flatMap((role) => sim.machines.filter((one) => one.spec.role === role)),
    containers: () =>
      state.isDeleted
        ? []
        : sim.machines.flatMap((machine) => containerOf(lab, machine) ?? []).reverse(),
    now: () => sim.now,
    list: (place) => places.list(place),
    build: (command) => buildOwnImage(env, { sim, images }, command),
    recordBuild(command) {
      actions.setup.noteTyped(command)
      actions.setup.record(command)
    },
    perform(command) {
      actions.setup.noteTyped(command)
      return lab.perform(command)
    },
  }
}

/** Undefined if the machine is no container. minikube has kube-vip in place of a load balancer. */
function containerOf(
  { spec, publicAddresses }: LabHost,
  machine: Machine,
): NodeContainer | undefined {
  const { role } = machine.spec
  const [cluster, isKind] = [clusterNameOf(spec), spec.installer === 'kind']
  const isBalancer = isKind && role === 'load-balancer'
  if (role !== 'master' && role !== 'worker' && !isBalancer) return undefined
  const kindRole = isBalancer ? 'external-load-balancer' : role.replace('master', 'control-plane')
  const kindImage = isBalancer ? 'envoyproxy/envoy:v1.36.2' : `kindest/node:${initialVersion}`
  const mappings = [...publicAddresses.localPorts].filter(
    ([, { host }]) => isKind && host === machine.ip,
  )
  return {
    id: digestOf(`${spec.seed} ${machine.id}`).slice(-64),
    name: isBalancer ? `${cluster}-${kindRole}` : machine.id,
    image: isKind ? kindImage : 'gcr.io/k8s-minikube/kicbase:v0.0.50',
    command: isBalancer ? '/docker-entrypoint.' : '/usr/local/bin/entr',
    network: isKind ? 'kind' : cluster,
    labels: isKind
      ? [`io.x-k8s.kind.cluster=${cluster}`, `io.x-k8s.kind.role=${kindRole}`]
      : [`name.minikube.sigs.k8s.io=${cluster}`],
    ports: mappings.map(([hostPort, { port }]) => `0.0.0.0:${hostPort}->${port}/tcp`),
    machine,
  }
}
