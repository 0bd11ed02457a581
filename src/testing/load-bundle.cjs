// Loads the engine's bundle in a worker of Vitest: see `engine-bundle.ts`.
const { createHash } = require('node:crypto')
const fs = require('node:fs')
const path = require('node:path')
const vm = require('node:vm')

const filename = path.join(__dirname, '../../.cache/engine.cjs')
const source = fs.readFileSync(filename)
/** Holds the last bundle's hash, and then V8's compiled code for it. Saves 0.4 s per worker. */
const codeCache = `${filename}.code`
const key = createHash('sha1').update(source).digest('hex')
const stored = fs.existsSync(codeCache) ? fs.readFileSync(codeCache) : Buffer.alloc(0)
const isCurrent = stored.toString('utf8', 0, key.length) === key
const cachedData = isCurrent ? stored.subarray(key.length) : undefined
const script = new vm.Script(`(function (exports, require) { ${source}\n})`, {
  filename,
  cachedData,
})
script.runInThisContext()(exports, require)
if (script.cachedDataRejected !== false) {
  const temporary = `${codeCache}.${process.pid}`
  fs.writeFileSync(temporary, Buffer.concat([Buffer.from(key), script.createCachedData()]))
  fs.renameSync(temporary, codeCache)
}
