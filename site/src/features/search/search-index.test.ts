import assert from 'node:assert/strict';
import { test } from 'node:test';
import type { Document } from '../../gen/search.ts';
import { excerpt, SearchIndex } from './search-index.ts';

function step(title: string, text = ''): Document {
  return { kind: 'step', title, text, href: '' };
}

const index = new SearchIndex([
  step('ZookeeperLeaderElector'),
  step('NOT_LEADER_OR_FOLLOWER'),
  step('NotLeaderOrFollowerException'),
  step(
    'Roles',
    'A replica is not a leader or a follower until it is told. Set min.insync.replicas.',
  ),
  step('A watch fires', 'The watch is used up, so the broker sets another watch.'),
  { ...step('watch', 'A request to be notified.'), kind: 'term', synonyms: ['监听'] },
  step('Offline', 'Tools show Leader: -1 since KIP-500.'),
  step('Online', 'Broker 1 is the leader of orders-1 since KIP-50.'),
  { ...step('IsrShrinksPerSec'), kind: 'metric', synonyms: ['IsrShrinks'] },
  step('注册', '会话过期后，临时节点被删除，Controller随即收到通知。'),
  step('点名', '临近超时的时候，按节拍发送心跳。'),
]);

/** Returns the titles of the documents that have every word. */
function find(query: string): string[] {
  return index.search(query).complete.map(({ title }) => title);
}

function rank(query: string, ...documents: Document[]): string[] {
  return new SearchIndex(documents).search(query).documents.map(({ title }) => title);
}

test('an identifier is found from the start of any of its parts', () => {
  for (const query of ['zookeeperleader', 'LeaderElect', 'elector zookeeper', 'ｅｌｅｃｔｏｒ']) {
    assert.deepEqual(find(query), ['ZookeeperLeaderElector'], query);
  }
  assert.deepEqual(find('min.insync.replicas'), ['Roles']);
});

test('an error code finds its exception, but not its words in a sentence', () => {
  assert.deepEqual(find('not_leader_or_follower'), [
    'NOT_LEADER_OR_FOLLOWER',
    'NotLeaderOrFollowerException',
  ]);
});

test('Chinese words match in any order, but their characters must be adjacent', () => {
  for (const query of [
    '临时节点',
    '节点',
    '删除会话',
    '什么是临时节点？',
    'controller通知',
    '通知控制器',
    '删',
  ]) {
    assert.deepEqual(find(query), ['注册'], query);
  }
});

test('an exact name or synonym comes first', () => {
  assert.deepEqual(find('watch'), ['watch', 'A watch fires']);
  assert.deepEqual(find('What is a watch?'), ['watch', 'A watch fires']);
  assert.deepEqual(find('How can I watch?'), ['watch', 'A watch fires']);
  assert.deepEqual(find('监听'), ['watch']);
});

test('typos are forgiven', () => {
  assert.deepEqual(find('notifeid'), ['watch']);
  assert.deepEqual(find('(*'), []);
});

test('the nearest documents are shown if none has every word', () => {
  assert.equal(index.search('watch fires xyzzy').documents[0]?.title, 'A watch fires');
  assert.deepEqual(find('watch fires xyzzy'), []);
  assert.deepEqual(find('watch fires'), ['A watch fires']);
});

test('a long page that happens to have every word does not hide a better answer', () => {
  const everything = step(
    'Results',
    `A stalled run. ${'Filler. '.repeat(200)}A quota. One tenant.`,
  );
  const documents = [
    everything,
    step('Quotas', 'Each tenant has a quota.'),
    step('Stalled', 'A stalled run.'),
  ];
  assert.equal(rank('why is my tenant stalled by a quota', ...documents)[0], 'Quotas');
  assert.deepEqual(new SearchIndex(documents).search('tenant stalled quota').complete, [
    everything,
  ]);
});

test('a rare word counts for more than a common one, and only ten partial matches are shown', () => {
  const common = Array.from({ length: 20 }, () => step('B', 'topic'));
  assert.deepEqual(rank('topic quota', ...common, step('C', 'quota')), ['C', ...'B'.repeat(9)]);
  assert.equal(rank('topic', ...common).length, 20);
});

test('a word counts in the title, then in the context, then in the text', () => {
  const documents = [
    { ...step('B', 'quota'), context: 'other' },
    { ...step('C', 'other'), context: 'quota' },
    { ...step('Quotas', 'other'), context: 'other' },
  ];
  assert.deepEqual(rank('quota xyzzy', ...documents), ['Quotas', 'C', 'B']);
});

test('words that are neighbors in the question favor a text in which they are too', () => {
  const documents = [step('B', 'partition network'), step('C', 'network partition')];
  assert.deepEqual(rank('network partition xyzzy', ...documents), ['C', 'B']);
});

test('a word finds its other forms', () => {
  for (const [query, text] of [
    ['changing', 'changes'],
    ['retry', 'retried'],
    ['stopped', 'stop'],
    ['processes', 'process'],
  ] as const) {
    assert.deepEqual(rank(query, step('B', text), step('C', 'other')), ['B'], query);
  }
});

test('a synonym matches, but counts for less than the word itself', () => {
  assert.deepEqual(rank('crashed xyzzy', step('B', 'dies'), step('C', 'crashes')), ['C', 'B']);
  assert.deepEqual(rank('挂了怎么办', step('B', '宕机'), step('C', '怎么办')), ['B']);
});

test('a Chinese word may contain a stop word', () => {
  assert.deepEqual(rank('为什么会有会话', step('B', '电话'), step('C', '会话')), ['C']);
});

test('a number matches only itself', () => {
  assert.deepEqual(find('leader -1'), ['Offline']);
  assert.deepEqual(find('kip500'), ['Offline']);
  assert.deepEqual(find('KIP-50'), ['Online']);
});

test('a metric is found under the names that exporters give it', () => {
  for (const query of [
    'kafka.server:type=ReplicaManager,name=IsrShrinksPerSec',
    'rate(kafka_server_replicamanager_isrshrinks_total{pod="kafka-0"}[5m]) > 0',
    'kafka.replication.isr_shrinks.rate',
  ]) {
    assert.deepEqual(find(query), ['IsrShrinksPerSec'], query);
  }
});

test('an excerpt shows whole words around the match', () => {
  const text = `${'before '.repeat(40)}NOT_LEADER_OR_FOLLOWER${' after'.repeat(40)}`;
  const { pattern } = index.search('NotLeaderOrFollower');
  assert.match(excerpt(text, pattern), /^…(before )+NOT_LEADER_OR_FOLLOWER( after)+…$/);
  assert.equal(excerpt('Short text.', pattern), 'Short text.');
});

test('pasted text finds the errors that it names exactly', () => {
  const errors = new SearchIndex([
    step('Timeouts', 'A client gets a TimeoutException.'),
    { ...step('REQUEST_TIMED_OUT', 'TimeoutException: The request timed out.'), kind: 'error' },
    step('Expiry', 'The client throws SessionExpiredException, and MAX_VALUE is no limit.'),
  ]);
  const titles = (text: string): string[] =>
    [...errors.errorsIn(text).values()].map((d) => d.title);
  assert.deepEqual(titles('org.apache.kafka.common.errors.TimeoutException: REQUEST_TIMED_OUT.'), [
    'REQUEST_TIMED_OUT',
  ]);
  assert.deepEqual(
    titles('Caused by: org.apache.zookeeper.KeeperException$SessionExpiredException'),
    ['Expiry'],
  );
  assert.deepEqual(
    titles('java.util.concurrent.TimeoutException\nTimeOutedException MAX_VALUE'),
    [],
  );
});
