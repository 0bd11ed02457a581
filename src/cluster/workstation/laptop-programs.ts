// The programs of the user's computer besides kubectl. They are part of the software.
import type { UserTools } from '../../cli/login/host-computer'
import { pageEditor } from '../../cli/workstation/editor-program'
import { examHelp, workstationHelp } from '../../cli/workstation/help-program'
import { minikubeProgram } from '../../cli/workstation/minikube/minikube'
import { userPrograms } from '../../cli/workstation/user-programs'
import { programs } from '../../node/runtime/programs'
import type { ProcessEnv } from '../../sim/process'
import { type LabHost, labProgram } from '../lab-program/lab-program'
import { kubectlDial } from './kubectl-dial'
import { minikubeHost } from './minikube-host'

/** The programs that a machine of an exam cluster has in addition to its own. */
export function examPrograms(env: ProcessEnv, lab: LabHost): UserTools['programs'] {
  const dial = kubectlDial(env, lab.actions)
  return { ...userPrograms(env, dial), lab: labProgram(lab), help: examHelp }
}

export function workstationPrograms(env: ProcessEnv, lab: LabHost): UserTools['programs'] {
  const dial = kubectlDial(env, lab.actions)
  return {
    ...programs,
    ...userPrograms(env, dial),
    lab: labProgram(lab),
    help: workstationHelp,
    minikube: minikubeProgram(minikubeHost(lab.sim, lab.spec, dial)),
    vi: pageEditor,
    vim: pageEditor,
  }
}
