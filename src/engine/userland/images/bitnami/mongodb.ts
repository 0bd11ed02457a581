// Bitnami's MongoDB image: `mongodb_initialize` in its `libmongodb.sh`.

import type { Task } from '../../../sim/task'
import { lazyServer } from '../servers-module'
import type { BitnamiApplication } from './application'
import type { BitnamiSetup } from './setup'

const dataDirectory = '/bitnami/mongodb/data/db'

export const mongodb: BitnamiApplication = {
  name: 'mongodb',
  title: 'MongoDB',
  prefixes: ['MONGODB'],
  ports: [27_017],
  programs: {
    mongod: lazyServer((servers) => servers.mongod),
    mongosh: lazyServer((servers) => servers.mongosh),
  },
  unreadDirectories: ['/bitnami/mongodb/conf', '/opt/bitnami/mongodb/conf'],
  setUp,
}

function* setUp(setup: BitnamiSetup): Task<readonly string[] | undefined> {
  const { variables } = setup.process
  if (!(yield* setup.ensureDirectory(dataDirectory))) return undefined
  const [user, password] = [setup.get('ROOT_USER') || 'root', setup.get('ROOT_PASSWORD')]
  if (password !== '') {
    // The simulated server creates its root user from the variables of the official image.
    variables.set('MONGO_INITDB_ROOT_USERNAME', user)
    variables.set('MONGO_INITDB_ROOT_PASSWORD', password)
  }
  const port = setup.get('PORT_NUMBER') || '27017'
  return ['mongod', '--dbpath', dataDirectory, '--port', port, '--auth']
}
