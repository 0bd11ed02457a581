import type { Task } from '../../../sim/task'
import { type KubeadmCall, KubeadmFailure, runPhase } from './call'

function* refuse({ process }: KubeadmCall): Task<void> {
  yield* process.print('')
  throw new KubeadmFailure("kubarium: changes to etcd's members aren't simulated")
}

export const checkEtcd = refuse
export const removeMember = refuse
export const addMember = (call: KubeadmCall, _: string) => runPhase('etcd', refuse(call))
