# Topics that only the designer decides: the omitted figures whose value could change the design. Each asks for one,
# and says what each answer leads to. `man dsdesign-rules` describes the keys.

- topic: unknown-lifetime
  for: data
  stage: safeguards
  when: data.is_busy_state && data.total_size == 0.0 && !known(data.items) && !known(data.expires_after) && !data.is_disposable
  asks: Does {data.name} fit in memory?
  options:
    ask-for-lifetime:
      title: Memory or disk
      summary: Busy data that may lose recent writes belongs in memory, if it fits.
      confirm:
        - >-
          How many rows has $subject, and do they expire? If they take at most 500 GB, or expire within a day, they belong in
          memory, where a shard takes ten times the writes. Otherwise they need a database on disk. Set `items` or `expires_after`.

- topic: unknown-skew
  for: data
  stage: safeguards
  when: data.peak_writes >= 10.0 && !known(data.hottest_key) && !known(data.items) && !data.is_busy_state
  asks: How busy is the busiest row of {data.name}?
  options:
    ask-for-skew:
      title: Busiest row
      summary: One row takes only so many updates.
      rewrite: unknown-skew
      confirm:
        - if: slotted
          say: >-
            How busy is the busiest row of $subject? One row takes $limit, which is $share of its $hot. Above that, split each
            counter over several rows. Set `hottest_key`, or `items` if the rows are used evenly.
        - if: divided
          say: >-
            How busy is the busiest row of $subject? One row takes $limit, which is $share of its $hot. Above that, divide each
            amount into shares. Set `hottest_key`, or `items` if the rows are used evenly.
        - if: grouped
          say: >-
            How busy is the busiest row of $subject? One row takes $limit, which is $share of its $hot. Above that, commit its
            updates in groups. Set `hottest_key`, or `items` if the rows are used evenly.

- topic: even-spread
  for: data
  stage: safeguards
  when:
    - data.peak_writes >= 1000.0 && known(data.items) && data.items > 1 && !known(data.hottest_key) && !data.is_busy_state
    - data.writers.exists(o, data in o.read_then_write)
  asks: Are the updates of {data.name} spread over its rows?
  options:
    ask-for-hottest-key:
      title: Even spread
      summary: One row takes only so many updates.
      confirm: ["No row of $subject gets more than about 100 updates a second. If one does, set `hottest_key`."]
- topic: unknown-size
  for: data
  stage: safeguards
  when: data.total_size == 0.0 && data.peak_writes > 0.0 && !known(data.items)
  asks: How large does {data.name} grow?
  options:
    ask-for-size:
      title: Number of rows
      summary: One primary holds only so much data.
      rewrite: unknown-size
      confirm:
        - say: >-
            How many rows will $subject hold? Above about $rows, or $limit, $remedy. Set `items` or `expires_after`, and
            `item_size`.
          detail: If the inserts never stop, they reach $sum.

- topic: unknown-item-size
  for: data
  stage: safeguards
  when:
    - known(data.size) && !known(data.item_size) && !known(data.items)
    - "data.total_size > (known(data.class) && data.class == 'content' ? 100000000000.0 : 10000000000000.0)"
    - data.could_be_object && !known(data.expires_after) && !known(data.keep_for)
  asks: How large is one value of {data.name}?
  options:
    ask-for-item-size:
      title: Rows or objects
      summary: Large values belong in an object store.
      confirm:
        - >-
          How large is one value of $subject? From 100 kB, the values belong in an object store, which needs no shards and
          costs far less. The design and its latencies assume small rows. Set `item_size`.

- topic: unknown-copy-size
  for: data
  stage: safeguards
  when:
    - data.total_size == 0.0 && !known(data.items) && data.peak_writes <= 10.0 && !data.stores.exists(s, s.in_process)
    - >-
      data.readers.exists(o, o.needs_instant_answer && !(data in o.writes) && known(o.requirements.staleness) &&
      o.requirements.staleness >= duration('2s'))
  asks: Does {data.name} fit in each process?
  options:
    ask-for-copy-size:
      title: Local copy or store
      summary: A small data set can be held in every process.
      confirm:
        - >-
          How large is $subject? Up to 250 MB, each process can hold all of it, and a read needs no round trip. Otherwise
          it is read over the network. Set `size`.
