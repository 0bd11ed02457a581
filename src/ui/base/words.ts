export { capitalize, formatCount, formatList, pluralize } from '../../lab/words'
