// Uses a node's RPC API through kubo-rpc-client, and prints the CID of a directory. Arguments: PORT TOKEN DIRECTORY.
import assert from 'node:assert/strict'
import { Readable } from 'node:stream'
import { create, globSource } from 'kubo-rpc-client'

const [port, token, directory] = process.argv.slice(2)
const url = `http://127.0.0.1:${port}`
const ipfs = create({ url, headers: { Authorization: `Bearer ${token}` } })
const all = source => Readable.from(source).toArray()
const text = async source => Buffer.concat(await all(source)).toString()

await assert.rejects(create({ url }).id(), /requires a token/)
assert.match((await ipfs.id()).agentVersion, /mycelium/)
assert.ok((await ipfs.version()).version)

// The glob lists a directory's entries before those of its subdirectories.
const root = (await all(ipfs.addAll(globSource(directory, '**/*'), { wrapWithDirectory: true }))).at(-1).cid
const signal = new AbortController().signal
assert.equal(await text(ipfs.cat(`${root}/a/deep/1`, { offset: 1, length: 2, timeout: 60000, signal })), 'ne')
assert.deepEqual((await all(ipfs.ls(root))).map(entry => `${entry.type} ${entry.name}`), ['dir a', 'dir b'])
assert.match(await text(ipfs.get(root)), /a\/deep\/1/)
assert.equal((await all(ipfs.refs(root, { recursive: true }))).length, 6)

const file = await ipfs.add('text', { hashAlg: 'blake2b-256', pin: false, progress: () => {} })
assert.equal(file.cid.multihash.code, 0xb220)
await ipfs.pin.add(file.cid, { name: 'True', recursive: true })
assert.equal((await all(ipfs.pin.ls({ paths: [file.cid], names: true })))[0].name, 'True')
await ipfs.pin.rm(file.cid)

const block = await ipfs.block.put(Buffer.from('block'))
assert.equal(Buffer.from(await ipfs.block.get(block)).toString(), 'block')
assert.equal((await ipfs.block.stat(block)).size, 5)
const value = await ipfs.dag.put({ name: 'x', link: block })
assert.equal((await ipfs.dag.get(value, { path: '/name' })).value, 'x')
const car = await all(ipfs.dag.export(value))
assert.ok((await all(ipfs.repo.gc())).some(removed => removed.cid.equals(block)))
assert.equal((await all(ipfs.dag.import([car], { pinRoots: true })))[0].root.pinErrorMsg, '')
assert.ok((await ipfs.repo.stat()).numObjects > 0)
assert.deepEqual(await ipfs.swarm.peers(), [])

await assert.rejects(ipfs.add('text', { trickle: true }), /does not offer the option trickle/)
// This error follows the first value, and so the status.
const twice = [{ path: 'x', content: '1' }, { path: 'x', content: '2' }]
await assert.rejects(all(ipfs.addAll(twice, { wrapWithDirectory: true })))

console.log(root.toString())
