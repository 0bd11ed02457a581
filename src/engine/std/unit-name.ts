/** The name of the systemd unit that runs a program. Only cri-dockerd's package chooses another. */
export const unitNameOf = (program: string): string =>
  program === 'cri-dockerd' ? 'cri-docker' : program
