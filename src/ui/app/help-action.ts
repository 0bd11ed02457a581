import { THIS_BUILD } from '../session/runs/this-build'

export const helpAction = {
  id: 'help',
  label: `Help for Kubarium ${THIS_BUILD.version}`,
  // Some hosts, such as learning platforms, don't serve a directory's index.
  run: (): void => void window.open('docs/index.html', '_blank', 'noopener'),
}
