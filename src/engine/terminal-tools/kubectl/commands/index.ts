import type { Command } from '../call'
import { annotate } from './annotate'
import { apiResources } from './api-resources'
import { apiVersions } from './api-versions'
import { apply } from './apply/apply'
import { attach } from './attach'
import { auth } from './auth/auth'
import { autoscale } from './autoscale'
import { certificate } from './certificate'
import { clusterInfo } from './cluster-info/cluster-info'
import { completion } from './completion'
import { config } from './config/config'
import { cordon, uncordon } from './cordon'
import { cp } from './cp'
import { create } from './create/create'
import { debug } from './debug/debug'
import { deleteCommand } from './delete'
import { describe } from './describe'
import { diff } from './diff'
import { drain } from './drain'
import { edit } from './edit'
import { events } from './events/events'
import { exec } from './exec'
import { explain } from './explain/explain'
import { expose } from './expose'
import { get } from './get/get'
import { kuberc } from './kuberc'
import { kustomize } from './kustomize'
import { label } from './label'
import { logs } from './logs'
import { options } from './options'
import { patch } from './patch'
import { plugin } from './plugin'
import { portForward } from './port-forward'
import { proxy } from './proxy'
import { replace } from './replace'
import { rollout } from './rollout/rollout'
import { run } from './run'
import { scale } from './scale'
import { set } from './set/set'
import { taint } from './taint'
import { top } from './top/top'
import { version } from './version'
import { wait } from './wait'

/**
 * All top-level kubectl commands, in the order of `kubectl --help`. Upstream registers them in
 * `NewKubectlCommand`.
 */
export const commands: readonly Command[] = [
  create,
  expose,
  run,
  set,
  explain,
  get,
  edit,
  deleteCommand,
  rollout,
  scale,
  autoscale,
  certificate,
  clusterInfo,
  top,
  cordon,
  uncordon,
  drain,
  taint,
  describe,
  logs,
  attach,
  exec,
  portForward,
  proxy,
  cp,
  auth,
  debug,
  events,
  diff,
  apply,
  patch,
  replace,
  wait,
  kustomize,
  label,
  annotate,
  completion,
  apiResources,
  apiVersions,
  config,
  kuberc,
  plugin,
  version,
  options,
]
