// The code that a default cluster doesn't need until its first `kubectl apply` is accepted: shells,
// programs, images, optional add-ons, test requests and the rest of kubectl. Use it through
// `software-module.ts`.

export { metallbController } from '../add-ons/cloud/metallb/controller'
export { metallbSpeaker } from '../add-ons/cloud/metallb/speaker'
export { redisOperator } from '../add-ons/operator/redis-operator'
export * as interpreters from '../cli/kubectl/interpreters'
export { runKubectl } from '../cli/kubectl/kubectl'
export { machineComputer, machinePrograms } from '../cli/login/machine-computer'
export { HeadlessShell } from '../cli/workstation/headless-shell'
export { minikubeProgram } from '../cli/workstation/minikube/minikube'
export { openTerminalShell } from '../cli/workstation/terminal-shell'
export { programs } from '../node/runtime/programs'
export { userland } from '../node/runtime/userland'
export { buildOwnImage } from './build-image'
export { labProgram } from './lab-program/lab-program'
export { loginOptions } from './login-options'
export { diagnose, storedObjects } from './traffic/diagnosis'
export { sendTraffic } from './traffic/traffic'
export { TrafficGenerator } from './traffic/traffic-generator'
export { minikubeHost } from './workstation/minikube-host'
