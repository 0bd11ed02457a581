import type { DownloadResponse } from '../../lab/host/download'
import type { HomeFile, UnreadTexts } from '../../lab/runs/outcome'
import type { RunInput } from '../../lab/runs/run'
import type { LabState } from '../../lab/state'
import type { MachineProcess } from '../../sim/process'
import type { Laptop } from './laptop'

export const laptopName = 'laptop'

/**
 * The process that owns the shells and programs on the user's computer (`Laptop`). It creates them
 * on first use, because it starts before their lazily imported code (`extras.ts`) has loaded.
 */
export class LaptopProcess implements MachineProcess {
  readonly #create: () => Laptop
  #laptop: Laptop | undefined

  constructor(create: () => Laptop) {
    this.#create = create
  }

  start(): void {}

  /** The shells and programs on the user's computer, created on first use. */
  get laptop(): Laptop {
    this.#laptop ??= this.#create()
    return this.#laptop
  }

  get hasPolicyPlugin(): boolean {
    return this.#laptop?.installer.hasPolicyPlugin ?? false
  }

  get labState(): Pick<
    LabState,
    'browser' | 'webPage' | 'portForwards' | 'clusterRequest' | 'kubectlNamespace'
  > {
    const clusterRequest = this.#laptop?.installer.request
    const portForwards = this.#laptop?.forwards.running
    const kubectlNamespace = this.#laptop?.kubectlNamespace ?? 'default'
    return {
      ...(kubectlNamespace !== 'default' && { kubectlNamespace }),
      ...this.#laptop?.browser.state,
      ...(portForwards?.[0] && { portForwards }),
      ...(clusterRequest && { clusterRequest }),
    }
  }

  get pendingDownloads(): readonly string[] {
    return this.#laptop?.downloads.pendingUrls ?? []
  }

  get downloadedIndexes(): ReadonlyMap<string, DownloadResponse> {
    return this.#laptop?.downloads.indexes ?? new Map()
  }

  /**
   * Lists the files that the user's commands wrote. Works before the lazily imported code
   * (`extras.ts`) has loaded, because a run can be saved while the cluster boots.
   */
  describeFiles(): readonly HomeFile[] {
    return this.#laptop?.describeFiles() ?? []
  }

  /** Undefined if none of the run's inputs and files has an unread text. */
  findUnreadTexts(
    inputs: readonly RunInput[],
    files: readonly HomeFile[],
  ): UnreadTexts | undefined {
    const laptop = this.#laptop
    if (!laptop) return undefined
    const positions = inputs.flatMap((input, position) =>
      'command' in input && laptop.uploads.isUnread(input.command) ? position : [],
    )
    if (positions.length === 0) return undefined
    const paths = files.map(({ path }) => path).filter((path) => laptop.hasUnreadText(path))
    return { inputs: positions, files: paths }
  }

  /** Call when a lesson's first step begins. */
  endStart(): void {
    this.#laptop?.uploads.endStart()
  }
}
