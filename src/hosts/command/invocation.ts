// How the user started the `kubarium` command: installed, or through an npm script in a clone.

/** Whether an npm script in a clone started the command. Messages then show the npm commands. */
const isClone = [
  'start',
  'serve',
  'attach',
  'replay',
  'export',
  'lesson',
  'what-if',
  'workshop',
  'class',
].includes(process.env.npm_lifecycle_event ?? '')
export const startCommand = isClone ? 'npm start --' : 'kubarium'
export const command = (name: string) => (isClone ? `npm run ${name} --` : `kubarium ${name}`)
// npm runs scripts in the package root, and passes the user's directory in `INIT_CWD`.
export const cwd = (isClone && process.env.INIT_CWD) || process.cwd()
