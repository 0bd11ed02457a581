// Loads React's production build, which the built page uses too. The development build captures a
// stack trace for every element, which is slow.
import { createRequire } from 'node:module'

const require = createRequire(import.meta.url)
const { NODE_ENV } = process.env

process.env.NODE_ENV = 'production'
require('react-dom/client')
// Vitest compiles JSX to calls of `jsxDEV`, which the production build leaves undefined.
require('react/jsx-dev-runtime').jsxDEV = require('react/jsx-runtime').jsx
process.env.NODE_ENV = NODE_ENV
