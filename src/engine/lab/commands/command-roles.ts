import type { LabCommand } from './commands'

type CommandRole = 'fault' | 'repair' | 'neither'

/** What each command does to the cluster's machinery. A command that can also end its fault is a fault. */
export const commandRoles = {
  powerOff: 'fault',
  restart: 'fault',
  isolate: 'fault',
  slowLinks: 'fault',
  slowDisk: 'fault',
  slowAttach: 'fault',
  setStorageBackend: 'fault',
  setRegistry: 'fault',
  cutLink: 'fault',
  splitNetwork: 'fault',
  crashContainer: 'fault',
  crashProcess: 'fault',
  removeWorker: 'fault',
  stopInstance: 'fault',
  deleteInstance: 'fault',
  deleteRoute: 'fault',
  setCloudQuota: 'fault',
  setCloudApi: 'fault',
  upgradeMasters: 'fault',
  powerOn: 'repair',
  reconnect: 'repair',
  healLink: 'repair',
  healNetwork: 'repair',
  addWorker: 'repair',
  startInstance: 'repair',
  speed: 'neither',
  advance: 'neither',
  advanceTo: 'neither',
  settle: 'neither',
  step: 'neither',
  beginStep: 'neither',
  finishExam: 'neither',
  awaitStep: 'neither',
  request: 'neither',
  startTraffic: 'neither',
  stopTraffic: 'neither',
  openPage: 'neither',
  pressBrowser: 'neither',
  typeLine: 'neither',
  awaitLine: 'neither',
  closeShell: 'neither',
  finishDownload: 'neither',
  mapPort: 'neither',
  writeFile: 'neither',
  writeDirectory: 'neither',
  describeImage: 'neither',
  setImageTag: 'neither',
  loadImage: 'neither',
  buildImage: 'neither',
  addStandIns: 'neither',
  addDisks: 'neither',
} as const satisfies { readonly [type in LabCommand['type']]: CommandRole }

/** The types of the commands that have a role. */
export type CommandTypeOf<Role extends CommandRole> = {
  [Type in LabCommand['type']]: (typeof commandRoles)[Type] extends Role ? Type : never
}[LabCommand['type']]
