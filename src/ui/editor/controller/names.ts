export const CONTROLLER_NAMESPACE = 'default'

export interface ControllerNames {
  /** The script's key in the ConfigMap: `website.js`. */
  readonly file: string
  /** The name of each of the controller's objects: `website-controller`. */
  readonly object: string
  /** The name of the manifest's tab. */
  readonly manifest: string
}

/** Leaves room in a pod's name for `-controller` and the generated suffixes. */
const STEM_LENGTH_MAX = 35

export const isScriptName = (name: string): boolean => /\.m?js$/i.test(name)

/** Derives valid Kubernetes names from the name of a script's tab. */
export function controllerNames(tabName: string): ControllerNames {
  const base = tabName.replace(/^.*\/|\.\w+$/g, '').toLowerCase()
  const words = base.slice(0, STEM_LENGTH_MAX).match(/[a-z\d]+/g)
  const stem = words?.join('-') ?? 'script'
  return { file: `${stem}.js`, object: `${stem}-controller`, manifest: `${stem}-controller.yaml` }
}
