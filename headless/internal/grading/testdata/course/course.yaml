title: Grading test course
lessons: [00-intro]
exercises: [offline, failover]
assignments:
  - {id: week-1, title: Week 1, class: fall, exercises: [offline, failover]}
  - {id: week-2, title: Week 2, exercises: [offline]}
  - {id: week-3, title: Week 3, exercises: [offline]}
