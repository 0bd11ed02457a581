// What to use instead of the subcommands that the stand-ins for Docker and minikube lack.

const alternatives: readonly (readonly [program: string, names: string, sentence: string])[] = [
  ['docker', 'compose', 'Write a Deployment and a Service for each of its services.'],
  [
    'docker',
    'container create exec kill logs ps rm run start stop',
    'Start a container with "kubectl run", and manage it with kubectl.',
  ],
  ['minikube', 'dashboard', "The page's stage and tables show the same objects."],
  ['minikube', 'stop pause unpause', 'Pause the clock, or power machines off on the stage.'],
  [
    'minikube',
    'delete profile config',
    'Choose "New cluster" in the page to create another cluster.',
  ],
  ['minikube', 'cache podman-env', 'Use "minikube image load".'],
  ['minikube', 'mount cp', 'Copy files to a node with "scp FILE NODE:PATH".'],
  ['minikube', 'logs', 'Run "minikube ssh", and then "journalctl -u kubelet".'],
  ['minikube', 'update-context', "The cluster's address never changes."],
]

/** Undefined if there is no better advice than the program's help. */
export const adviceForSubcommand = (program: string, word: string): string | undefined =>
  alternatives.find(([name, names]) => name === program && names.split(' ').includes(word))?.[2]
