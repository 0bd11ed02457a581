import { initialVersion, majorMinor } from '#engine/api/machinery/releases'
import { readCheckout } from './checkout'
import { type Get, readCluster } from './cluster'
import { formatBootstrap, formatDiscovery, formatProtobuf, formatSchema } from './files'

interface Inputs {
  readonly source?: string
  readonly get?: Get
  /** Whether the inputs may differ from the simulated version. They must still match each other. */
  readonly allowsAnyVersion?: boolean
}

/** Returns the files that these inputs determine, by name. */
export async function generate({ source, get, allowsAnyVersion }: Inputs) {
  const files: { [name: string]: string } = {}
  const checkVersion = (input: string, found: string, simulated: string) => {
    if (allowsAnyVersion || found === simulated) return
    throw new Error(
      `the ${input} is ${found}, but Kubarium simulates ${simulated}: change src/engine/api/machinery/releases.ts first, or use --out`,
    )
  }
  const checkout = source === undefined ? undefined : readCheckout(source)
  if (checkout) {
    checkVersion('checkout', checkout.version, majorMinor)
    files['schema.json'] = formatSchema(checkout.definitions)
    files['protobuf.json'] = formatProtobuf(checkout.messages)
    files['source-version.txt'] = `${checkout.version}\n`
  }
  if (get) {
    const version = await get<{ gitVersion: string; minor: string; emulationMinor?: string }>(
      '/version',
    )
    const { gitVersion, minor, emulationMinor = minor } = version
    checkVersion('cluster', gitVersion, initialVersion)
    if (emulationMinor !== minor) throw new Error('start the cluster without --emulated-version')
    if (checkout && checkout.version !== `1.${minor}`) {
      throw new Error(`the cluster is ${gitVersion}, but the checkout is ${checkout.version}`)
    }
    const { groups, objects } = await readCluster(get)
    files['discovery.json'] = formatDiscovery({
      version: { ...version, platform: 'linux/amd64' },
      groups,
    })
    files['bootstrap.json'] = formatBootstrap(objects)
  }
  return files
}
