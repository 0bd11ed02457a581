import { optionNames } from '../../api/machinery/not-simulated'
import { editDistance } from '../../std/edit-distance'
import { type Gap, refusedGap } from '../../std/gap'

/** The programs that only show something. */
const viewers = optionNames(`bat btop chromium cowsay figlet firefox glances google-chrome htop info
  k9s kubecolor kubetail lens lynx man octant stern tcpdump tldr top traceroute tree w3m`)

/** The programs that a course's computer may have, besides those for which there is advice. */
const commonPrograms = optionNames(`ab ansible apt apt-get cilium calicoctl conftest cosign docker
  falco gcc git go gpg helm hey hubble java kube-bench kubeseal kubesec kustomize kyverno make node npm
  opa perl podman python python3 rsync trivy unzip vault zip zsh`)

/** `advice` is a sentence that replaces the default notice. */
export const missingProgramGap = (name: string, advice?: string): Gap => ({
  ...refusedGap('program', name, advice ?? `This simulated computer has no ${name}.`),
  isDisplayOnly: viewers.includes(name),
})

export const isCommonProgram = (name: string): boolean =>
  viewers.includes(name) || commonPrograms.includes(name)

/** Whether a name is a mistake on any computer: a stray option, a line of YAML, or `kubctl`. */
export const isMistakenName = (name: string): boolean =>
  !/^[a-z/][\w./+-]*$/.test(name) || editDistance(name, 'kubectl') === 1
