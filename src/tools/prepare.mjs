import './check-node.mjs'

import('./build/prepare.ts')
