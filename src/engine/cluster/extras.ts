// The entry point of the engine's lazily loaded bundle: the code that a cluster doesn't need until
// its nodes are Ready. The rest of the engine imports only the `Extras` type, and `Engine` loads
// this module with `import()`.

import { metallbController } from '../add-ons/cloud/metallb/controller'
import { metallbSpeaker } from '../add-ons/cloud/metallb/speaker'
import { coreDns } from '../add-ons/coredns/coredns'
import { DiskBackend } from '../add-ons/csi/backend/backend'
import { csiDriver } from '../add-ons/csi/driver'
import { flanneld } from '../add-ons/flannel/flanneld'
import { gatewayController } from '../add-ons/ingress/gateway/controller'
import { ingressNginx } from '../add-ons/ingress/nginx/controller'
import { metricsServer } from '../add-ons/metrics-server/metrics-server'
import { redisOperator } from '../add-ons/operator/redis-operator'
import { Aggregator } from '../control-plane/apiserver/aggregation/aggregator'
import { customResources } from '../control-plane/apiserver/custom-resources/custom-resources'
import { Results } from '../explain/results/results'
import { describeWrites, isObjectWrite } from '../explain/stories/object-write'
import { exportManifests } from '../import-export/export/export-manifests'
import { callsInCopy, isStandIn } from '../lab/calls/stand-in-images'
import { adviceOf } from '../lab/diagnosis/text'
import { VolumeManager } from '../node/kubelet/volume-manager/volume-manager'
import type { VolumeHost } from '../node/kubelet/volume-manager/volume-plugin'
import { userland } from '../node/runtime/userland'
import { machineComputer, machinePrograms } from '../terminal-tools/login/machine-computer'
import { systemProcesses } from '../terminal-tools/login/system-processes'
import { CommandLog } from '../terminal-tools/workstation/command-log'
import { adviceOnMachine } from '../terminal-tools/workstation/missing-programs'
import { buildOwnImage } from './build-image'
import { createNarration } from './create-narration'
import { createAuto, createStories } from './create-stories'
import { createFileServer } from './file-server'
import { ImagePlaces } from './image-places'
import { loginOptions } from './login-options'
import { machineNetwork } from './machine-network'
import { Diagnoser } from './observe/diagnoser'
import { inspectImage } from './observe/image-versions'
import { inspectConfiguration } from './observe/pod-configuration'
import { podFacts } from './observe/pod-facts'
import { inspectRaft } from './observe/raft-logs'
import { inspectRequests } from './observe/request-tracks'
import { inspectChartFiles } from './workstation/home-charts'
import { Laptop } from './workstation/laptop'

export const extras = {
  // The API server's support for CustomResourceDefinitions and APIServices.
  customResources,
  Aggregator,
  // The programs that run in containers, and the image builder.
  userland,
  isStandIn,
  callsInCopy,
  buildOwnImage,
  ImagePlaces,
  // The part of the kubelet that mounts claims and network volumes, and the site's NFS server.
  createVolumeManager: (host: VolumeHost) =>
    new VolumeManager(host, () => machineNetwork(host.env)),
  createFileServer,
  // The add-ons that run in pods: DNS, flannel, ingress, the Gateway API, MetalLB and an operator.
  coreDns,
  flanneld,
  gatewayController,
  ingressNginx,
  metallbController,
  metallbSpeaker,
  metricsServer,
  redisOperator,
  // The CSI driver, and the storage backend that owns its disks.
  csiDriver,
  DiskBackend,
  // The shells and kubectl that run on the user's computer and in ssh sessions.
  Laptop,
  CommandLog,
  exportManifests,
  inspectChartFiles,
  loginOptions,
  machineComputer,
  adviceOnMachine,
  machinePrograms,
  systemProcesses,
  // The diagnosis, the sentences of the captions and of Explain, and the auto-pauses.
  Diagnoser,
  adviceOf,
  podFacts,
  Results,
  createAuto,
  createNarration,
  createStories,
  // The writes at which a `step` stops, and their summary.
  isObjectWrite,
  describeWrites,
  // The data of the close-ups of the API server, etcd and a pod's configuration.
  inspectConfiguration,
  inspectImage,
  inspectRaft,
  inspectRequests,
}

export type Extras = typeof extras
