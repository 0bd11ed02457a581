// How Redis keeps its data on disk: RDB snapshots at save points, and the append-only file (AOF).
import { type Micros, seconds } from '../../../sim/time'
import { bytesOf } from '../../../std/bytes'
import { errorText } from '../../files/errno'
import { makeDirectories, readText, replaceFile, tryDecode } from '../servers/data-files'
import type { Server } from '../servers/server'
import { encodeResp, parseRespCommand } from './resp'
import type { RedisStore } from './store'

const rdbMagic = 'REDIS0012'
/** Redis's `CONFIG_BGSAVE_RETRY_DELAY` is 5 s. A longer delay keeps a broken server cheap. */
const saveRetryDelay: Micros = seconds(60)
const rdbError =
  "MISCONF Redis is configured to save RDB snapshots, but it's currently unable to persist to disk. Commands that may modify the data set are disabled, because this instance is configured to report errors during writes if RDB snapshotting fails (stop-writes-on-bgsave-error option). Please check the Redis logs for details about the RDB error."

export interface PersistenceOptions {
  readonly server: Server
  readonly store: RedisStore
  readonly settings: ReadonlyMap<string, string>
  /** Writes a line to the server's log. The level is `*` for a notice and `#` for a warning. */
  readonly log: (level: '*' | '#', text: string) => void
}

export class Persistence {
  /** When the last snapshot was saved, or else when the server started, by the wall clock. */
  lastSaveAt: Micros
  readonly #options: PersistenceOptions
  /** The store's count of changes at the last snapshot. */
  #savedChanges = 0
  /** When the earliest pending timer for a save point fires. Undefined if there is none. */
  #checkAt: Micros | undefined
  #hasSaveFailed = false
  /** Why the last write to the AOF failed. Undefined if it succeeded. */
  #aofError: string | undefined
  /** The database of the last command in the AOF. Undefined before the first. */
  #aofDatabase: number | undefined

  constructor(options: PersistenceOptions) {
    this.#options = options
    this.lastSaveAt = options.store.now()
  }

  get isAppendOnly(): boolean {
    return this.#options.settings.get('appendonly') === 'yes'
  }

  /** The `save` setting: a snapshot is due after both a time and a number of changes. */
  get savePoints(): readonly { readonly after: number; readonly changes: number }[] {
    const pairs = this.#options.settings.get('save')?.matchAll(/(\d+) (\d+)/g) ?? []
    return [...pairs].map(([, after, changes]) => ({
      after: Number(after),
      changes: Number(changes),
    }))
  }

  get #unsavedChanges(): number {
    return this.#options.store.changes - this.#savedChanges
  }

  get #directory(): string {
    return this.#options.settings.get('dir') ?? '.'
  }

  get #rdbPath(): string {
    return `${this.#directory}/${this.#options.settings.get('dbfilename')}`
  }

  #aofPath(suffix: string): string {
    return `${this.#directory}/appendonlydir/appendonly.aof.${suffix}`
  }

  /** Returns the lines of `INFO persistence`. */
  info(): readonly string[] {
    return [
      `rdb_changes_since_last_save:${this.#unsavedChanges}`,
      `rdb_last_save_time:${Math.floor(this.lastSaveAt / 1_000_000)}`,
      `rdb_last_bgsave_status:${this.#hasSaveFailed ? 'err' : 'ok'}`,
      `aof_enabled:${this.isAppendOnly ? 1 : 0}`,
      `aof_last_write_status:${this.#aofError ? 'err' : 'ok'}`,
    ]
  }

  /** Loads the AOF if it is enabled, and otherwise the snapshot. Returns false on a fatal error. */
  load(): boolean {
    const { server, store, log } = this.#options
    const snapshot = readText(
      server.process.files,
      this.isAppendOnly ? this.#aofPath('1.base.rdb') : this.#rdbPath,
    )
    if (snapshot === undefined) return !this.isAppendOnly || this.rewriteAof()
    const restore = (text: string) => {
      store.restore(text.slice(rdbMagic.length))
      return true
    }
    if (!snapshot.startsWith(rdbMagic) || !tryDecode(snapshot, restore)) {
      log('#', 'Wrong signature trying to load DB from file')
      log('#', 'Fatal error loading the DB, check server logs. Exiting.')
      return false
    }
    if (this.isAppendOnly) this.#replayAof()
    this.#savedChanges = store.changes
    log('*', `DB loaded from ${this.isAppendOnly ? 'append only file' : 'disk'}: 0.000 seconds`)
    return true
  }

  /** Saves a snapshot, and returns whether that succeeded. Redis's `rdbSave`. */
  save(): boolean {
    const { server, store, log } = this.#options
    const saved = replaceFile(server.process.files, this.#rdbPath, rdbMagic + store.dump())
    if (!saved.ok) {
      const file = `temp-${server.process.pid}.rdb (in server root dir ${this.#directory})`
      const action =
        saved.error === 'ENOSPC'
          ? 'Write error saving DB on disk'
          : `Failed opening the temp RDB file ${file} for saving`
      log('#', `${action}: ${errorText(saved.error)}`)
      return false
    }
    log('*', 'DB saved on disk')
    this.#savedChanges = store.changes
    this.lastSaveAt = store.now()
    this.#hasSaveFailed = false
    return true
  }

  /** Saves a snapshot as `BGSAVE` does. After a failure, the server refuses writes. */
  saveInBackground(): void {
    this.#hasSaveFailed = !this.save()
    if (this.#hasSaveFailed) this.#options.log('#', 'Background saving error')
    else this.#options.log('*', 'Background saving terminated with success')
  }

  /** Starts a new AOF from the current data. Returns whether that succeeded. */
  rewriteAof(): boolean {
    const { server, store, log } = this.#options
    const { files } = server.process
    const manifest =
      'file appendonly.aof.1.base.rdb seq 1 type b\nfile appendonly.aof.1.incr.aof seq 1 type i\n'
    let result = makeDirectories(files, `${this.#directory}/appendonlydir`)
    if (result.ok) result = replaceFile(files, this.#aofPath('1.base.rdb'), rdbMagic + store.dump())
    if (result.ok) result = files.write(this.#aofPath('1.incr.aof'), '')
    if (result.ok) result = files.write(this.#aofPath('manifest'), manifest)
    if (!result.ok)
      log('#', `Can't open or create append-only dir appendonlydir: ${errorText(result.error)}`)
    this.#aofDatabase = undefined
    return result.ok
  }

  /** Returns the error with which the server refuses writes. Undefined while it can persist them. */
  writeRefusal(): string | undefined {
    const { settings } = this.#options
    if (this.#aofError !== undefined && this.isAppendOnly && !this.rewriteAof())
      return this.#aofError
    this.#aofError = undefined
    const stopsWrites = settings.get('stop-writes-on-bgsave-error') === 'yes'
    return this.#hasSaveFailed && stopsWrites && this.savePoints.length > 0 ? rdbError : undefined
  }

  /** Persists a write command that the store has run. Returns the error if the AOF is not written. */
  recordWrite(argv: readonly string[]): string | undefined {
    this.scheduleSave()
    if (!this.isAppendOnly) return undefined
    const { server, store } = this.#options
    const [, key = ''] = argv
    // A relative expiry would start again when the file is replayed.
    const until = store.find(key)?.until
    const commands = [
      ...(store.database === this.#aofDatabase ? [] : [['SELECT', `${store.database}`]]),
      argv,
      ...(until === undefined ? [] : [['PEXPIREAT', key, `${Math.ceil(until / 1_000)}`]]),
    ]
    this.#aofDatabase = store.database
    const file = server.process.files.open(this.#aofPath('1.incr.aof'), 'append')
    const written = file.ok ? file.value.write(bytesOf(commands.map(encodeResp).join(''))) : file
    if (!written.ok)
      this.#aofError = `MISCONF Errors writing to the AOF file: ${errorText(written.error)}`
    return this.#aofError
  }

  /** Sets a timer for the first save point that the unsaved changes reach. */
  scheduleSave(notBefore: Micros = 0): void {
    const { server, store } = this.#options
    const [point] = this.#reachedSavePoints()
    if (!point) return
    const at = Math.max(this.lastSaveAt + seconds(point.after), notBefore)
    if (this.#checkAt !== undefined && (this.#checkAt <= at || this.#hasSaveFailed)) return
    this.#checkAt = at
    server.process.computer.sleep(Math.max(1, at - store.now())).onDone(() => {
      if (this.#checkAt === at && server.isListening) this.#saveIfDue()
    })
  }

  #reachedSavePoints(): Persistence['savePoints'] {
    const unsaved = this.#unsavedChanges
    const reached = this.savePoints.filter(({ changes }) => unsaved > 0 && unsaved >= changes)
    return reached.sort((a, b) => a.after - b.after)
  }

  #saveIfDue(): void {
    const { store, log } = this.#options
    this.#checkAt = undefined
    const [point] = this.#reachedSavePoints()
    if (point && store.now() >= this.lastSaveAt + seconds(point.after)) {
      log('*', `${point.changes} changes in ${point.after} seconds. Saving...`)
      this.saveInBackground()
    }
    this.scheduleSave(this.#hasSaveFailed ? store.now() + saveRetryDelay : 0)
  }

  #replayAof(): void {
    const { server, store } = this.#options
    let text = readText(server.process.files, this.#aofPath('1.incr.aof')) ?? ''
    store.isLoading = true
    for (let argv = parseRespCommand(text); argv?.length; argv = parseRespCommand(text)) {
      store.run(argv[0] as string, argv.slice(1))
      text = text.slice(encodeResp(argv).length)
    }
    store.isLoading = false
  }
}
