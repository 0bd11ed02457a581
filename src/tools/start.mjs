import './check-node.mjs'

import('./build/start.ts')
