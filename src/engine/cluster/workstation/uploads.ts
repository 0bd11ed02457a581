// Tracks which of the texts that the page has written to files were never read. A run that leaves
// the browser doesn't carry them (`src/engine/lab/runs/unread-texts.ts`).

import type { LabCommand } from '../../lab/commands/commands'
import type { Simulation } from '../../sim/simulation'
import { bytesOf } from '../../std/bytes'
import { isChartFile } from '../../terminal-tools/workstation/synced-files'
import type { FileResult } from '../../userland/files/errno'
import type { UserFiles } from '../../userland/files/file-system'
import type { FileNode, RegularFile } from '../../userland/files/node'
import { watchContent } from '../../userland/files/watched-file'

/** One version of a file's text, as the page wrote it. */
export interface Upload {
  readonly text: string
  /** Whether a program or a check has read the text, or a button's command or a `Start` brought it. */
  isUsed: boolean
  /** Whether the page created the file. False for a file of a command, a chart or a workshop. */
  isOwn: boolean
}

/** The upload that each file still contains. */
const uploadsByFile = new WeakMap<FileNode, Upload>()

/** Undefined unless the file has the text that the page wrote last. */
export const uploadIn = (node: FileNode | undefined): Upload | undefined =>
  node && uploadsByFile.get(node)

export function fileAt(files: UserFiles, path: string): RegularFile | undefined {
  const found = files.find(path)
  return found.ok && found.value.node?.type === 'file' ? found.value.node : undefined
}

/** A check runs between the simulation's events, so it has to report the files that it reads. */
export function markUsed(node: FileNode | undefined): void {
  const upload = uploadIn(node)
  if (upload) upload.isUsed = true
}

export class Uploads {
  readonly #sim: Simulation
  readonly #byCommand = new Map<LabCommand, Upload>()
  /** The uploads that no later write has replaced. */
  readonly #current = new Set<Upload>()
  /** The paths of the files that the page has created. They stay its own if a command edits them. */
  readonly #ownPaths = new Set<string>()

  constructor(sim: Simulation) {
    this.#sim = sim
  }

  /** Writes a file, and watches it. `command` is undefined if the text is for a button's command. */
  write(files: UserFiles, path: string, text: string, command?: LabCommand): FileResult {
    const old = fileAt(files, path)
    const earlier = uploadIn(old)
    if (old ? earlier?.isOwn : !isChartFile(files, '.', path)) this.#ownPaths.add(path)
    // The page writes an unchanged text again after a reload, and after Apply.
    const upload =
      earlier?.text === text ? earlier : { text, isUsed: false, isOwn: this.#ownPaths.has(path) }
    if (command) this.#byCommand.set(command, upload)
    else upload.isUsed = true
    const written = files.write(path, bytesOf(text))
    const file = written.ok && fileAt(files, path)
    if (file) this.#watch(file, upload)
    return written
  }

  #watch(file: RegularFile, upload: Upload): void {
    uploadsByFile.set(file, upload)
    this.#current.add(upload)
    watchContent(file, {
      // The page reads files between events, to fill its tabs and to save the run.
      onRead: () => {
        if (this.#sim.isHandlingEvent) upload.isUsed = true
      },
      onReplace: () => {
        uploadsByFile.delete(file)
        this.#current.delete(upload)
      },
    })
  }

  /** Declares that all files so far belong to a lesson's `Start`, and aren't the user's own. */
  endStart(): void {
    this.#ownPaths.clear()
    for (const upload of [...this.#byCommand.values(), ...this.#current]) {
      upload.isUsed = true
      upload.isOwn = false
    }
  }

  /**
   * Whether a command wrote a text that nothing has read. The latest text of a file that isn't the
   * user's own doesn't count, because a chart or a workshop would be broken without it.
   */
  isUnread(command: LabCommand): boolean {
    const upload = this.#byCommand.get(command)
    return upload !== undefined && !upload.isUsed && (upload.isOwn || !this.#current.has(upload))
  }
}
