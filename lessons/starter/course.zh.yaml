# yaml-language-server: $schema=schemas/course.json
title: "我的 Kafka 课程"
description: "服务器发生故障时，Kafka 集群如何继续工作。"
languages: [zh] # en、zh 或两者都选；自编课程要为每种语言提供一个 Markdown 文件

# 按教学顺序列出内置课程（用 "controllerscope run" 查看）和自己的目录。配套练习会自动加入。
lessons:
  - 00-intro
  - 03-election
  - 20-failover

# 每份作业提交一个文件。"controllerscope course build" 会输出作业链接。
assignments:
  - id: homework-1
    title: "第一次作业"
    class: my-class # 与学生姓名共同决定题目，建议每学期更换
    exercises: [20-failover]
    attempts: 3 # 检查答案即结束一次尝试，成绩取最高的一次
    checking: true # 设为 false 后，不显示答案是否正确、目标是否达成
