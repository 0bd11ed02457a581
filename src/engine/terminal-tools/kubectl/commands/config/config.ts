// The `kubectl config` command group. Mirrors `NewCmdConfig` in k8s.io/kubectl.
import type { Command } from '../../call'
import { interfaceOf } from '../../interface/interface'
import {
  deleteCluster,
  deleteUser,
  getClusters,
  getUsers,
  setCluster,
  setCredentials,
} from './clusters-and-users'
import {
  currentContext,
  deleteContext,
  getContexts,
  renameContext,
  setContext,
  useContext,
} from './contexts'
import { setProperty, unsetProperty } from './property'
import { view } from './view'

export const config: Command = {
  ...interfaceOf('config'),
  commands: [
    currentContext,
    deleteCluster,
    deleteContext,
    deleteUser,
    getClusters,
    getContexts,
    getUsers,
    renameContext,
    setProperty,
    setCluster,
    setContext,
    setCredentials,
    unsetProperty,
    useContext,
    view,
  ],
}
