// Runs inside QuickJS, before the user's module. It defines the globals and `k8s`, and exchanges the
// messages of `../script.ts` with the engine. The script can tamper with it, so it enforces nothing.
;(sendText) => {
  const { parse, stringify } = JSON
  const send = (message) => sendText(stringify(message))
  /** The callbacks of the pending calls and timers. */
  const pending = new Map()
  let lastId = 0
  let script

  function format(value) {
    if (value instanceof Error) return `${value}\n${value.stack ?? ''}`.trimEnd()
    if (value instanceof Promise) return 'Promise { is an await missing? }'
    if (typeof value !== 'object') return String(value)
    try {
      return stringify(value instanceof Map || value instanceof Set ? [...value] : value)
    } catch {
      return String(value)
    }
  }

  function log(...values) {
    if (typeof values[0] === 'string' && values[0].includes('%')) {
      const next = (mark) => (values.length > 1 ? format(values.splice(1, 1)[0]) : mark)
      values[0] = values[0].replace(/%[sdifjoO]/g, next)
    }
    send({ type: 'log', text: values.map(format).join(' ') })
  }

  const reportUncaught = (error) => send({ type: 'uncaught', text: format(error) })
  const queueMicrotask = (callback) => void Promise.resolve().then(callback).catch(reportUncaught)

  const timerSetter =
    (repeats) =>
    (callback, delay, ...args) => {
      if (typeof callback !== 'function') throw new TypeError('a timer needs a function')
      const id = ++lastId
      const start = () => send({ type: 'setTimer', id, value: Number(delay) })
      pending.set(id, () => {
        if (repeats) start()
        else pending.delete(id)
        queueMicrotask(() => callback(...args))
      })
      start()
      return id
    }

  function clearTimer(id) {
    if (pending.delete(id)) send({ type: 'clearTimer', id })
  }

  const digits = 'ABCDEFGHIJKLMNOPQRSTUVWXYZabcdefghijklmnopqrstuvwxyz0123456789+/'

  /** Writes each character's code with `from` bits, and reads the result in groups of `to` bits. */
  function regroup(text, codeOf, { from, to }) {
    const groups = []
    let bits = 0
    let count = 0
    for (const character of text) {
      const code = codeOf(character)
      if (code >> from !== 0) throw new TypeError(`invalid character ${stringify(character)}`)
      bits = (bits << from) | code
      for (count += from; count >= to; count -= to) groups.push((bits >>> (count - to)) % 2 ** to)
    }
    if (count > 0 && to < from) groups.push((bits << (to - count)) & (2 ** to - 1))
    return groups
  }

  Object.assign(globalThis, {
    console: { log, info: log, warn: log, error: log, debug: log },
    setTimeout: timerSetter(false),
    setInterval: timerSetter(true),
    clearTimeout: clearTimer,
    clearInterval: clearTimer,
    queueMicrotask,
    structuredClone: (value) => parse(stringify({ value })).value,
    atob: (text) =>
      regroup(`${text}`.replace(/[\s=]/g, ''), (digit) => digits.indexOf(digit), { from: 6, to: 8 })
        .map((code) => String.fromCharCode(code))
        .join(''),
    btoa: (text) =>
      regroup(`${text}`, (character) => character.charCodeAt(0), { from: 8, to: 6 })
        .map((code) => digits[code])
        .join('')
        .padEnd(4 * Math.ceil(`${text}`.length / 3), '='),
  })

  /** Records whether anything waits for it, so that a refusal isn't lost without an `await`. */
  class Response extends Promise {
    // biome-ignore lint/suspicious/noThenProperty: it is a promise
    then(...handlers) {
      this.isAwaited = true
      return super.then(...handlers)
    }
  }

  function call(method, args) {
    // Created now, so that its stack has the caller's line.
    const failure = new Error()
    const id = ++lastId
    const text = stringify({ type: 'call', id, text: method, value: args })
    const { promise, resolve, reject } = Response.withResolvers()
    const settle = ({ value, error }) => {
      pending.delete(id)
      if (!error) return resolve(value)
      reject(Object.assign(failure, error))
      if (!promise.isAwaited) reportUncaught(failure)
    }
    // Keeping the text makes a backlog of requests count as the script's memory.
    pending.set(id, Object.assign(settle, { text }))
    sendText(text)
    return promise
  }

  // The engine checks the method's name, and suggests the right one.
  const k8s = new Proxy(
    {},
    {
      get(object, method) {
        const isCall = typeof method === 'string' && !['then', 'toJSON'].includes(method)
        return isCall && !(method in object) ? (...args) => call(method, args) : object[method]
      },
    },
  )

  const commands = {
    async load(path) {
      script = await import(path)
      return { watches: script.watches, canReconcile: typeof script.reconcile === 'function' }
    },
    async reconcile(key) {
      const result = await script.reconcile(key, k8s)
      return { requeue: result?.requeue, requeueAfter: result?.requeueAfter }
    },
  }

  // Without a message, it returns the call stack.
  return (text) => {
    if (text === undefined) return new Error().stack
    const message = parse(text)
    if (message.type === 'settle') return pending.get(message.id)?.(message)
    return commands[message.type](message.value)
      .then((value) => send({ type: 'returned', value }))
      .catch((error) => send({ type: 'threw', text: format(error) }))
  }
}
