// MongoDB's data directory: the lock file, and one JSON file with the databases and the root user.
import { errorText } from '../../files/errno'
import type { Process } from '../../shell/process'
import { readText, replaceFile, tryDecode, tryLock } from '../servers/data-files'
import { readEnvOrFile } from '../servers/secret'
import { hashPassword } from '../sql/accounts'
import type { MongoDatabases } from './commands'

interface Contents {
  readonly databases: MongoDatabases
  /** The user that the first start created. Undefined if the environment named none. */
  readonly root?: { readonly user: string; readonly hash: string }
  /** Whether a script may have created more users. Their names and passwords are unknown. */
  readonly hasOtherUsers?: boolean
}

const decode = (text: string): Contents => {
  const contents = JSON.parse(text) as Contents
  return { ...contents, databases: { ...contents.databases } }
}

export class MongoStorage {
  /** Whether the previous server ended without a shutdown. */
  wasUnclean = false
  readonly #process: Process
  readonly #directory: string
  #contents: Contents = { databases: {} }
  /** The text of the data file, to which the server returns after a failed write. */
  #saved = ''

  constructor(process: Process, directory: string) {
    this.#process = process
    this.#directory = directory
  }

  get databases(): MongoDatabases {
    return this.#contents.databases
  }

  get lockFile(): string {
    return `${this.#directory}/mongod.lock`
  }

  /** Locks the directory, and loads or creates the data. Returns the error, or undefined. */
  open(): string | undefined {
    const process = this.#process
    const { files, pid } = process
    const directory = this.#directory
    if (!files.exists(directory)) return `NonExistentPath: Data directory ${directory} not found.`
    const lock = tryLock(process, this.lockFile)
    if (!lock.ok)
      return `IllegalOperation: Attempted to create a lock file on a read-only directory: ${directory}`
    if (!lock.value) {
      return `DBPathInUse: Unable to lock the lock file: ${this.lockFile} (Resource temporarily unavailable). Another mongod instance is already running on the ${directory} directory`
    }
    this.wasUnclean = Boolean(readText(files, this.lockFile))
    files.write(this.lockFile, `${pid}\n`)
    const text = readText(files, `${directory}/collections`)
    if (text === undefined) {
      const user = readEnvOrFile(process, 'MONGO_INITDB_ROOT_USERNAME')
      const hash = hashPassword(readEnvOrFile(process, 'MONGO_INITDB_ROOT_PASSWORD'))
      if (user !== '') this.#contents = { databases: {}, root: { user, hash } }
      const scripts = files.list('/docker-entrypoint-initdb.d')
      if (scripts.ok && scripts.value.length > 0) this.allowOtherUsers()
      return this.save()
    }
    const contents = tryDecode(text, decode)
    if (!contents) return `DataCorruptionDetected: ${directory}/collections is damaged`
    this.#contents = contents
    this.#saved = text
    return undefined
  }

  /** Makes every login of the root user fail, also if a script creates other users. */
  disableRoot(): void {
    const { root } = this.#contents
    if (root) this.#contents = { ...this.#contents, root: { ...root, hash: '' } }
    this.save()
  }

  allowOtherUsers(): void {
    this.#contents = { ...this.#contents, hasOtherUsers: true }
  }

  authenticate(user: string | undefined, password = ''): boolean {
    const { root, hasOtherUsers = false } = this.#contents
    if (user !== undefined && user !== root?.user) return hasOtherUsers
    return root !== undefined && root.user === user && root.hash === hashPassword(password)
  }

  /** Writes the data if it has changed. On failure, undoes the change and returns the error. */
  save(): string | undefined {
    const text = JSON.stringify(this.#contents)
    if (text === this.#saved) return undefined
    const written = replaceFile(this.#process.files, `${this.#directory}/collections`, text)
    if (written.ok) this.#saved = text
    else if (this.#saved !== '') this.#contents = decode(this.#saved)
    return written.ok ? undefined : errorText(written.error)
  }

  close(): void {
    this.#process.files.write(this.lockFile, '')
  }
}
